// @ts-check
// Describes the current step in one sentence, for viewers who do not know the product.
import { byId, element, redraw, write } from './dom.js'
import { say, sayAttested, sayClock, sayMs } from './words.js'

/** @import { Moment } from './tape.js' */

/** The stages of every scenario, each with its label and its heading. */
const arc = /** @type {const} */ ({
  steady: ['before', 'cluster-healthy-before-we-begin'],
  fault: ['fault', 'now-we-break-something'],
  observe: ['during', 'does-service-go'],
  heal: ['repair', 'we-undo-what-we-did'],
  settle: ['after', 'cluster-healthy-again'],
  judge: ['verdict', 'were-all-checks-kept'],
})
const stages = /** @type {(keyof typeof arc)[]} */ (Object.keys(arc))
const begins = /** @type {const} */ ({ requested: 'it-begins', proven: 'in-effect-and-proven' })
const ends = /** @type {const} */ ({ healed: 'undoing', 'proven-healed': 'undone-and-proven' })

/**
 * @typedef {object} Narration
 * @property {string} question
 * @property {string} sentence
 * @property {string} [detail]
 * @property {string} [meanwhile] what the runner does while a result is shown
 * @property {string} [mood] a fault, how something ended, or a pause
 */

/** A longer headline needs a smaller font to be shown whole. */
const headlineCharacters = 100

/** @param {Moment} moment */
export function drawStory(moment) {
  const stage = stages.find(one => one === moment.stage)
  redraw(byId('arc'), stage, () =>
    stages.map(one => {
      const item = element('li', say(arc[one][0]))
      if (one === stage) item.setAttribute('aria-current', 'step')
      else if (stage && stages.indexOf(one) < stages.indexOf(stage)) item.className = 'done'
      return item
    }),
  )
  const { question, sentence, detail = '', meanwhile, mood = '' } = describe(moment, stage ? say(arc[stage][1]) : '')
  write(byId('question'), question)
  write(byId('sentence'), sentence)
  byId('sentence').classList.toggle('long', sentence.length > headlineCharacters)
  write(byId('detail'), [detail, meanwhile].filter(Boolean).join('\n'))
  byId('doing').dataset.mood = mood
  speakSoon([question, sentence, mood === '' ? '' : detail].filter(Boolean).join(' '))
}

/** Screen readers announce only a sentence that stays for this many ms. */
const spokenAfterMs = 1500
let heard = ''
let speaking = 0

/** For screen readers. @param {string} text */
function speakSoon(text) {
  if (text === heard) return
  heard = text
  clearTimeout(speaking)
  speaking = window.setTimeout(() => write(byId('spoken'), text), spokenAfterMs)
}

/** @param {Moment} moment @param {string} question @returns {Narration} */
export function describe(moment, question) {
  const { scenario, end, pause, numbered } = moment
  if (pause) return describePause(pause, moment)
  if (end) return describeRun(end, moment)
  const activity = describeActivity(moment)
  if (!scenario) return { question: say('run-begins'), sentence: say('we-wait-until-cluster-healthy'), ...activity }
  if (scenario.phase === 'end')
    return above(activity, { question: say('were-all-checks-kept'), ...describeEnd(moment) })
  if (!numbered) return describeLatest(moment, question)
  return above(numbered.state === 'running' ? undefined : activity, describeNumbered(numbered, moment))
}

/** A shorter activity would only make the headline flicker, in ms. */
const shownAfterMs = 1000

/** What the runner does between steps. @param {Moment} moment */
function describeActivity({ task, faults, nowT }) {
  const isChanging = [...faults.values()].some(({ phase }) => phase === 'requested' || phase === 'healed')
  if (!task?.activity || isChanging || nowT - task.t < shownAfterMs) return undefined
  const detail = [sayMs(nowT - task.t, 1), sayObserved(task)].filter(Boolean).join(' · ')
  return { sentence: say(`activity-${task.activity}`), detail }
}

/** @param {Moment['task']} task */
function sayObserved(task) {
  return task?.observed ? say('step-observed', { text: task.observed }) : ''
}

/**
 * A result stays on the screen, and what happens meanwhile goes below it.
 * @param {ReturnType<typeof describeActivity>} activity @param {Narration} result @returns {Narration}
 */
function above(activity, result) {
  return activity ? { ...result, meanwhile: `${activity.sentence} · ${activity.detail}` } : result
}

/**
 * The headline is the user's step. What Haywire does for it goes below.
 * @param {import('./tape.js').Numbered} step @param {Moment} moment @returns {Narration}
 */
function describeNumbered(step, moment) {
  const { case: id, number, steps, title, expected, state, t } = step
  const outcome = state === 'running' || state === 'done' ? undefined : state
  const hasBegun = describeActivity(moment) ?? (moment.last && moment.last.t >= t)
  const inner = state === 'running' && hasBegun ? describeLatest(moment, '') : undefined
  const progress = [inner?.sentence.includes(title) ? '' : inner?.sentence, inner?.detail].filter(Boolean).join(' · ')
  return {
    question: say('case-and-step', { id, number, steps }),
    sentence: title,
    detail: [
      expected && say('step-expected', { text: expected }),
      state === 'running' ? progress : sayOutcome({ ...step, outcome }),
    ]
      .filter(Boolean)
      .join('\n'),
    mood: inner?.mood === 'fault' ? 'fault' : outcome,
  }
}

/** @param {Moment} moment @param {string} question @returns {Narration} */
function describeLatest(moment, question) {
  const { last, scenario, steps, task, nowT } = moment
  const activity = describeActivity(moment)
  if (!last) return above(activity, { question: say('what-we-about-to-show'), sentence: scenario?.title ?? '' })
  if (activity) return { question, ...activity }
  if (last.of === 'fault') return { question, ...describeFault(last, moment), mood: 'fault' }
  const [first = last] = steps.values()
  const step = (task?.observed && steps.get(task.id)) || first
  const lastsMs = nowT - step.t
  if (step.phase === 'begin')
    return {
      question,
      // The title of an assertion must not read as a fact before it has passed.
      sentence: step.check === undefined ? step.title : say('checking', { step: step.title }),
      detail: [
        sayMore(steps.size - 1),
        lastsMs < 1000
          ? ''
          : step.limitMs
            ? say('so-far-we-look-for-up', { time: sayMs(lastsMs, 1), limit: sayMs(step.limitMs, 0) })
            : sayMs(lastsMs, 1),
        sayObserved(task),
      ]
        .filter(Boolean)
        .join(' · '),
    }
  return { question, sentence: step.title, detail: sayOutcome(step), mood: step.outcome }
}

/** @param {{ outcome?: string, observed?: string, attestedBy?: string }} step */
function sayOutcome(step) {
  const { outcome, observed = '' } = step
  if (outcome === undefined || outcome === 'pass') return sayAttested(say(outcome ? 'as-expected' : 'done'), step)
  return `${sayAttested(say(outcome === 'fail' ? 'not-as-expected' : 'could-not-be-seen'), step)}: ${observed}`
}

/** @param {import('../change.ts').FaultChange} fault @param {Moment} moment */
function describeFault({ id, phase, title, blow }, { faults }) {
  const others = [...faults.values()].filter(other => other.id !== id && other.blow === blow)
  const begun = phase === 'requested' || phase === 'proven'
  return {
    sentence: begun ? title : say(ends[phase], { fault: title }),
    detail: [begun ? say(begins[phase]) : '', sayMore(others.length)].filter(Boolean).join(' · '),
  }
}

/** @param {number} count */
function sayMore(count) {
  return count > 0 ? say('more-at-same-time', { count }) : ''
}

/** More would not be readable on a projector. */
const mostRequirements = 2

/** @param {import('./tape.js').Pause} pause @param {Moment} moment @returns {Narration} */
function describePause({ at, title = '', undoes = '', promised = [], t, limitMs }, { faults, nowT }) {
  if (at === 'question' || at === 'task') {
    const detail = say('answer-within', { time: sayClock(t + (limitMs ?? 0) - nowT) })
    return { question: say('answer-awaited'), sentence: title, detail, mood: 'pause' }
  }
  const undone = faults.get(undoes)
  return {
    question: at === 'proof' ? say('run-waits-you-have-just-seen') : say('run-waits-next'),
    sentence: title,
    detail: [
      undone ? say('next-this-undone', { fault: undone.title }) : '',
      ...promised.slice(0, mostRequirements).map(requirement => `${say('requirement')} ${requirement}`),
      limitMs === undefined ? '' : say('it-goes-on-by-itself', { time: sayClock(t + limitMs - nowT) }),
    ]
      .filter(Boolean)
      .join('\n'),
    mood: 'pause',
  }
}

/** The phrase for each result. */
export const endings = /** @type {const} */ ({
  pass: 'passed',
  fail: 'failed',
  inconclusive: 'ending-inconclusive',
  unfit: 'could-not-begin',
  skipped: 'ending-skipped',
  unhealed: 'not-everything-was-undone',
  interrupted: 'stopped-before-its-end',
})

/** @param {string} result */
export function markOf(result) {
  if (result === 'none') return '–'
  return result === 'pass' ? '✓' : result === 'fail' || result === 'unhealed' ? '✗' : '?'
}

const decisions = /** @type {const} */ ({
  accepted: { word: 'accepted', mood: 'pass' },
  'accepted with reservations': { word: 'accepted-with-reservations', mood: 'unknown' },
  refused: { word: 'decision-refused', mood: 'fail' },
})

/**
 * The acceptance report's decision, and what it means for going live.
 * @param {import('../change.ts').EndChange} end @param {Moment} moment
 */
export function sayGoLive(end, { run }) {
  if (end.spoiled) return say('no-result')
  return say('label-and-value', {
    what: say(decisions[end.decision].word),
    more: say(meaningOf(end, run?.cluster)),
  })
}

/** @param {import('../change.ts').EndChange} end @param {string | undefined} cluster */
function meaningOf({ ending, decision, vetoed }, cluster) {
  if (ending === 'fail' || ending === 'unhealed' || vetoed) return 'not-ready-to-go-live'
  if (decision === 'refused') return 'whether-it-may-go-live-still'
  if (cluster === 'simulator') return 'simulator-real-cluster-untested'
  if (cluster === 'twin') return 'twin-real-cluster-has-yet'
  return decision === 'accepted' ? 'nothing-shown-here-speaks-against-going' : 'review-them-before-going-live'
}

/** @param {import('../change.ts').EndChange} end @param {Moment} moment @returns {Narration} */
function describeRun(end, moment) {
  const { ending, decision, scenarios, checks, plan, spoiled } = end
  const reasons = spoiled ? [say('run-it-again')] : end.reasons
  const passed = scenarios.filter(one => one.ending === 'pass').length
  const counts = [
    plan
      ? sayCases(plan.cases)
      : scenarios.length === 1
        ? ''
        : say('scenarios-passed', { count: passed, all: scenarios.length }),
    sayCounts(checks),
  ]
  return {
    question: say('label-and-value', { what: say('run-over'), more: say(endings[ending]) }),
    sentence: sayGoLive(end, moment),
    detail: [counts.filter(Boolean).join(' · '), ...reasons.slice(0, mostReasons)].join('\n'),
    mood: spoiled ? 'unknown' : decisions[decision].mood,
  }
}

const mostReasons = 2

/** @param {import('../change.ts').CaseLine[]} cases */
function sayCases(cases) {
  return say('cases-passed', { count: cases.filter(({ result }) => result === 'pass').length, all: cases.length })
}

/** @param {import('../change.ts').EndChange['checks']} checks */
function sayCounts({ passed, failed, undecided, notChecked }) {
  return [
    say('count-passed', { count: passed }),
    failed > 0 ? say('count-failed', { count: failed }) : '',
    undecided > 0 ? say('count-undecided', { count: undecided }) : '',
    notChecked > 0 ? say('count-not-checked', { count: notChecked }) : '',
  ]
    .filter(Boolean)
    .join(' · ')
}

/** By the checks only. @param {Moment} moment @returns {Pick<Narration, 'sentence' | 'detail' | 'mood'>} */
function describeEnd({ verdicts, scenario }) {
  if (verdicts.length === 0) return { sentence: say('record-being-judged'), detail: scenario?.title }
  const count = (/** @type {string} */ outcome) => verdicts.filter(({ verdict }) => verdict === outcome).length
  const ending =
    count('fail') > 0 ? 'fail' : count('unknown') > 0 || scenario?.error !== undefined ? 'inconclusive' : 'pass'
  return {
    sentence: say(endings[ending]),
    detail: sayCounts({
      passed: count('pass'),
      failed: count('fail'),
      undecided: count('unknown'),
      notChecked: scenario?.unseen ?? 0,
    }),
    mood: ending,
  }
}
