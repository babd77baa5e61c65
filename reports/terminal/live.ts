// Shows a run's progress: one line for each notable step and, on a terminal, the current state of endpoints and nodes.
import { setTimeout as pause } from 'node:timers/promises'
import { stepsCheck } from '../../harness/history/vocabulary.ts'
import { sayDuration, sayMs, saySeconds } from '../../harness/time/duration.ts'
import { customChecksIn } from '../../harness/check.ts'
import type { HistoryEvent, PauseEvent, SampleEvent, StepEvent } from '../../harness/history/history.ts'
import { HistoryTail } from '../../harness/history/tail.ts'
import type { Lane, Presentation } from '../../harness/presentation.ts'
import { endingLine } from './end-text.ts'
import {
  freshMs,
  silenceMs,
  takeSample,
  type Faults,
  type OpenFault,
  type Silent,
  type LatestState,
  type LatestStates,
} from '../known.ts'
import { PlanProgress, type NumberedStep } from '../plan-progress.ts'
import { oneLine, plain, redactor } from '../redact.ts'
import type { ScenarioEnd } from '../run-file.ts'
import { faultStates, precise, sayFirst, sayStage } from '../say.ts'
import { sayAttested } from '../test-plan/words.ts'
import { withTitles, type TitledCheck } from '../verdict/check-titles.ts'
import { faultLine, type Partitions } from './fault-lines.ts'
import { stepLine, stepName } from './plan-lines.ts'
import { Progress } from './progress.ts'
import type { Paint, Screen } from './screen.ts'
import { remindEveryMs, withTime } from './waiting.ts'
import { activityProbe, activityTitles } from '../../harness/history/activity.ts'
import { briefly, Underway } from '../underway.ts'

/** Polling more often would not be noticeable, and would take CPU time from the probes. */
const pollMs = 200
const writesShown = 20

/** What the live view knows, from the events so far. */
interface LiveState {
  t: number
  target: string
  scenario: { title: string } | undefined
  underway: Underway
  redact: (text: string) => string
  /** the last event that began or ended something, and whether the run is paused since */
  since: { t: number; paused: boolean }
  /** how long the pauses that have ended took together */
  pausedMs: number
  /** whether the scenario has had a fault */
  faulted: boolean
  /** whether it has taken a step of its own, which needs no fault */
  acted: boolean
  /** passed assertions of one stage that are not printed yet; they share one line */
  held: { first: string; more: number; stage: string; t: number } | undefined
  plan: PlanProgress
  faults: Faults
  partitions: Partitions
  /** the nodes that were primary when they last answered */
  primaries: Set<string>
  /** whether a scenario has ended */
  hasEnded: boolean
  words: LatestStates
  silent: Silent
  /** the endpoints whose interruption has been printed */
  announced: Set<string>
  /** the endpoints that have responded at least once */
  responded: Set<string>
  made: Map<string, Record<'ok' | 'fail' | 'info', number>>
  /** whether each of the latest writes was acknowledged, without those on kept connections */
  latestWrites: boolean[]
}

export function emptyState(secrets: string[] = []): LiveState {
  return {
    t: 0,
    target: '',
    scenario: undefined,
    underway: new Underway(),
    redact: redactor(secrets),
    since: { t: 0, paused: false },
    pausedMs: 0,
    faulted: false,
    acted: false,
    held: undefined,
    plan: new PlanProgress(),
    faults: new Map(),
    partitions: new Map(),
    primaries: new Set(),
    hasEnded: false,
    words: new Map(),
    silent: new Map(),
    announced: new Set(),
    responded: new Set(),
    made: new Map(),
    latestWrites: [],
  }
}

/** Applies an event to the state, and returns the lines to print for it. */
export function take(state: LiveState, event: HistoryEvent, presentation: Presentation, paint: Paint): string[] {
  state.t = Math.max(state.t, event.t)
  state.underway.take(event)
  if (['scenario', 'step', 'fault', 'pause'].includes(event.type)) {
    if (state.since.paused) state.pausedMs += event.t - state.since.t
    state.since = { t: event.t, paused: event.type === 'pause' && event.phase === 'begin' }
  }
  if (event.type === 'scenario' || event.type === 'fault') state.faulted = event.type === 'fault'
  if (event.type === 'scenario') state.acted = false
  if (event.type === 'step' && (event.planStep || event.check === stepsCheck)) state.acted = true
  const line = (text: string, t = event.t): string[] => [...heldSoFar(state, paint), lineAt(t, text, paint)]
  const numbered = state.plan.take(event)
  if (numbered) return takeNumbered(state, numbered, paint).flatMap(text => line(text))
  switch (event.type) {
    case 'run':
      state.target = event.target.name
      return []
    case 'scenario': {
      state.latestWrites = []
      state.hasEnded ||= event.phase === 'end'
      const title = state.plan.casesOf(event.scenario)[0] ?? event.title ?? event.scenario
      state.scenario = event.phase === 'begin' ? { title } : undefined
      if (!state.scenario) return heldSoFar(state, paint)
      const assumed = state.plan.preconditionsOf(event.scenario).map(text => ' '.repeat(11) + indented(text))
      return [...line(paint('bold', oneLine(title))), ...assumed]
    }
    case 'step':
      if (event.repair) return line(`${paint('yellow', 'repair:')} ${oneLine(event.title)}`)
      return takeStep(state, event, line, paint)
    case 'fault': {
      const text = faultLine(state, event, paint)
      return text === undefined ? [] : line(text)
    }
    case 'power':
      return line(`${paint('yellow', 'power:')} ${oneLine(event.detail)}`)
    case 'sample':
      if (event.probe === activityProbe) return repairNews(state, event.value, line)
      return [...endpointNews(state, event, presentation), ...primaryNews(state, event, presentation)].flatMap(news =>
        line(oneLine(news), state.t),
      )
    case 'op': {
      const writes = presentation.allWrites.find(({ create }) => create === event.f)
      if (!writes || event.phase === 'invoke') return []
      const counts = state.made.get(writes.thing) ?? { ok: 0, fail: 0, info: 0 }
      counts[event.phase] += 1
      state.made.set(writes.thing, counts)
      if (!event.kept) state.latestWrites = [...state.latestWrites, event.phase === 'ok'].slice(-writesShown)
      return []
    }
    case 'pause':
      return takePause(event, line, paint)
    case 'verdict':
    case 'remark':
    case 'test-plan':
    case 'end':
      return []
  }
}

/** It states no length, because the checks measure the outage, and the summary has their figure. */
function endpointNews(state: LiveState, sample: SampleEvent, { present }: Presentation): string[] {
  const { silent, announced, responded } = state
  // Until then, the endpoint's client may still be starting.
  const isDue = (name: string): boolean => responded.has(name) || state.faulted || state.acted
  const down = [...silent].filter(
    ([name, since]) => isDue(name) && !announced.has(name) && sample.t - since >= silenceMs,
  )
  for (const [name] of down) announced.add(name)
  const lane = takeSample(state, sample, present)?.about
  if (lane?.about === 'door' && !silent.has(lane.name)) responded.add(lane.name)
  const back = [...announced].filter(name => !silent.has(name))
  for (const name of back) announced.delete(name)
  return [
    ...down.map(([name, since]) => `${name} stopped responding at ${saySeconds(since, 1)}`),
    ...back.map(name => `${name} responds again`),
  ]
}

/** Names a node that has taken the role since a fault. */
function primaryNews(
  { words, primaries, faulted }: LiveState,
  { node }: SampleEvent,
  { legend }: Presentation,
): string[] {
  const [latest] = [...words.values()]
    .filter(({ about, name, style }) => about === 'node' && name === node && ['active', 'standby'].includes(style))
    .sort((a, b) => b.sinceT - a.sinceT)
  if (!latest) return []
  const wasPrimary = primaries.delete(latest.name)
  if (latest.style !== 'active') return []
  primaries.add(latest.name)
  return faulted && !wasPrimary && latest.text === legend.active ? [`${latest.name} is now ${latest.text}`] : []
}

function lineAt(t: number, text: string, paint: Paint): string {
  return `${paint('dim', `${(t / 1000).toFixed(1).padStart(7)} s`)}  ${text}`
}

function heldSoFar(state: LiveState, paint: Paint): string[] {
  if (!state.held) return []
  const { t, first, more } = state.held
  state.held = undefined
  const others = more > 0 ? paint('dim', `, and ${more} more passed`) : ''
  return [lineAt(t, `${paint('green', '✓')} ${oneLine(first)}${others}`, paint)]
}

function repairNews(state: LiveState, note: unknown, line: (text: string) => string[]): string[] {
  const { repair } = (note ?? {}) as { repair?: unknown }
  if (typeof repair !== 'string') return []
  const [first = '', ...rest] = plain(state.redact(repair)).split('\n')
  return [...line(first), ...rest.map(text => ' '.repeat(11) + text)]
}

/** A case that continues another has no scenario of its own, so its first step prints its heading. */
function takeNumbered(state: LiveState, step: NumberedStep, paint: Paint): string[] {
  if (step.state !== 'running') return [stepLine(step, paint)]
  if (state.scenario?.title === step.caseName) return []
  state.scenario = { title: step.caseName }
  return [paint('bold', oneLine(step.caseName))]
}

function takeStep(
  state: LiveState,
  { t, phase, title, stage = '', outcome, observed, seenLast, within, attested }: StepEvent,
  line: (text: string) => string[],
  paint: Paint,
): string[] {
  if (phase === 'begin' || outcome === undefined || state.plan.current) return []
  if (outcome === 'pass' && attested)
    return line(`${paint('green', '✓')} ${oneLine(`${title}. ${sayAttested(attested)}`)}`)
  if (outcome !== 'pass') {
    const mark = outcome === 'fail' ? paint('red', '✗') : paint('yellow', '?')
    // After a wait, the first line of `observed` only repeats the title.
    const seen =
      seenLast === undefined
        ? observed
        : `${within ? `not within ${sayDuration(within)}; ` : ''}last observed: ${seenLast}`
    return line(`${mark} ${oneLine(title)}: ${plain(seen ?? 'nothing observed').split('\n')[0]}`)
  }
  if (state.held?.stage === stage) {
    state.held.more += 1
    state.held.t = t
    return []
  }
  const before = heldSoFar(state, paint)
  state.held = { first: title, more: 0, stage, t }
  return before
}

function takePause(
  { phase, at, title = '', expected, promised = [], by, limitMs }: PauseEvent,
  line: (text: string) => string[],
  paint: Paint,
): string[] {
  if (phase === 'end') return by === 'limit' ? line('continuing, because the time to wait is over') : []
  if (at === 'question' || at === 'task')
    return [
      ...line(paint('bold', `${at === 'task' ? 'please do' : 'please confirm'}: ${indented(title)}`)),
      ...(expected === undefined ? [] : [`${' '.repeat(11)}${paint('dim', 'expected:')} ${indented(expected)}`]),
      `${' '.repeat(11)}Answer within ${sayWait(limitMs ?? 0)}`,
    ]
  const next = at === 'proof' ? `passed: ${oneLine(title)}` : `next: ${oneLine(title)}`
  const last = limitMs === undefined ? '' : `; the run continues automatically in ${sayWait(limitMs)}`
  return [
    ...line(paint('bold', next)),
    ...promised.map(expectation => `${' '.repeat(11)}${paint('dim', 'requirement:')} ${oneLine(expectation)}`),
    `${' '.repeat(11)}${paint('cyan', 'Press Enter to continue')}${last}`,
  ]
}

/** An instruction may list several commands, each on its own line. */
function indented(text: string): string {
  return text
    .trim()
    .split('\n')
    .map(oneLine)
    .join(`\n${' '.repeat(13)}`)
}

/** What the run is doing and since when, with the writes, endpoints and nodes that do not look healthy. */
function waitingLine(state: LiveState, nowT: number, paint: Paint): string {
  const fresh = [...state.words.values()].filter(({ t }) => t > nowT - freshMs)
  // The silence of one node says nothing about the cluster if another one knows its primary.
  const isOutweighed = (word: LatestState): boolean =>
    word.about === 'cluster' && word !== weightiest(fresh.filter(({ name }) => name === word.name))
  const bad = fresh.filter(word => word.style === 'bad' || (word.style === 'down' && !isOutweighed(word)))
  const seen = [...new Set(bad.map(({ name, text }) => `${name}: ${text}`))]
  const failed = state.latestWrites.filter(isAcknowledged => !isAcknowledged).length
  if (failed > 0) seen.unshift(`${failed} of the last ${state.latestWrites.length} writes failed`)
  const { text, t, observed } = happening(state)
  const parts = [
    state.plan.current && stepName(state.plan.current),
    withTime(text, nowT - t),
    observed && `last observed: ${observed}`,
    sayFirst(seen),
  ]
  return lineAt(nowT, oneLine(parts.filter(Boolean).join('; ')), paint)
}

/** What the run is doing, and since when. */
function happening(state: LiveState): { text: string; t: number; step?: StepEvent; observed?: string } {
  const { underway, faults, since } = state
  if (since.paused) return { text: 'waiting for you to continue the run', t: since.t }
  const changing = [...faults.values()].find(({ phase }) => phase === 'requested' || phase === 'healed')
  const change = changing?.phase === 'requested' ? 'take effect' : 'be healed'
  if (changing) return { text: `waiting for "${changing.title}" to ${change}`, t: since.t }
  const task = underway.current
  if (!task) return { text: betweenTasks(state), t: since.t }
  const observed = task.observed && briefly(state.redact(task.observed))
  return { ...task, observed, text: task.step ? sayStep(task.step) : activityTitles[task.activity] }
}

/** The title of an assertion must not read as a fact before it has passed. */
function sayStep({ title, check, for: length = '0s' }: StepEvent): string {
  if (length === '0s') return `waiting for the step "${title}"`
  return `${check === undefined ? `${title},` : `checking "${title}"`} for ${sayDuration(length)}`
}

function betweenTasks({ scenario, hasEnded }: LiveState): string {
  if (scenario) return "preparing the scenario's next step"
  return hasEnded ? 'running the checks' : 'starting the probes and the runner'
}

/** More endpoints than this share one line. */
const mostLines = 3

/** The block that is redrawn in place. */
export function blockOf(state: LiveState, nowT: number, paint: Paint, progress?: string): string[] {
  const { scenario, faults, made } = state
  const { text, t, step, observed } = happening(state)
  const row = (name: string, text: string): string => ` ${paint('dim', name.padEnd(11))} ${text}`
  const fresh = [...state.words.values()].filter(({ t }) => t > nowT - freshMs)
  const about = (what: Lane['about']): { name: string; word: LatestState }[] =>
    [...Map.groupBy(fresh, ({ about, name }) => (about === what ? name : undefined))]
      .flatMap(([name, words]) => (name === undefined ? [] : { name, word: weightiest(words) }))
      .sort((a, b) => a.name.localeCompare(b.name))
  const endpoints = about('door')
  const upstreams = about('replication').flatMap(({ word }) => (word.upstream === undefined ? [] : word.text))
  const say = ({ name, word }: { name: string; word: LatestState }): string =>
    `${oneLine(name)}: ${paint(colourOf[word.style], oneLine(word.text))}`
  return [
    '',
    `${paint('bold', oneLine(scenario?.title ?? state.target))}  ${paint('dim', clockText(nowT))}`,
    ...(progress === undefined ? [] : [row('progress', progress)]),
    ...(state.plan.current ? [row('case', stepName(state.plan.current))] : []),
    row(
      oneLine(sayStage(step?.stage || 'step')),
      `${oneLine(step?.title ?? text)} ${paint('dim', precise(Math.max(0, nowT - t)))}`,
    ),
    ...(observed ? [row('observed', observed)] : []),
    ...[...faults.values()].map(fault => row('fault', faultText(fault, nowT, paint))),
    ...(endpoints.length <= mostLines
      ? endpoints.map(({ name, word }) =>
          row(
            oneLine(name),
            `${paint(colourOf[word.style], oneLine(word.text))} ${paint('dim', `for ${sayWait(nowT - word.sinceT)}`)}`,
          ),
        )
      : [row('endpoints', endpoints.map(say).join(', '))]),
    ...(about('node').length > 0 ? [row('nodes', about('node').map(say).join(', '))] : []),
    ...(upstreams.length > 0 ? [row('replication', oneLine(upstreams.join(', ')))] : []),
    ...(about('cluster').length > 0 ? [row('cluster', about('cluster').map(say).join(', '))] : []),
    ...[...made].map(([thing, { ok, fail, info }]) =>
      row('test data', `${thing}s: ${ok} acknowledged, ${fail} refused, ${info} unknown`),
    ),
  ]
}

const colourOf = {
  active: 'green',
  good: 'green',
  standby: 'cyan',
  down: 'yellow',
  warning: 'yellow',
  bad: 'red',
} as const

/** Of several observers, prefers one that reports a problem, then one that knows the primary, then the latest. */
function weightiest(words: LatestState[]): LatestState {
  const [last] = words.toSorted((a, b) => b.t - a.t)
  return (
    words.find(({ style }) => style === 'bad') ??
    words.find(({ holder: primary }) => primary !== undefined) ??
    (last as LatestState)
  )
}

function faultText({ title, phase, requestedT, untilT }: OpenFault, nowT: number, paint: Paint): string {
  const deadline =
    untilT === undefined || phase === 'healed'
      ? ''
      : untilT > nowT
        ? `, heals automatically in ${sayWait(untilT - nowT)}`
        : ', overdue'
  const times = `(started ${sayWait(nowT - requestedT)} ago${deadline})`
  return `${oneLine(title)}: ${paint('cyan', faultStates[phase])} ${paint('dim', times)}`
}

function sayWait(ms: number): string {
  return ms < 10_000
    ? saySeconds(Math.max(0, ms), 1)
    : ms < 120_000
      ? sayMs(Math.round(ms / 1000) * 1000)
      : clockText(ms)
}

function clockText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000))
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

interface Live {
  /** Prints how one of several scenarios ended. */
  ended(scenario: ScenarioEnd): void
  /** Prints the remaining events and removes the status block. */
  stop(): Promise<void>
}

/**
 * Follows a history while it is written. It only reads the file, so it cannot affect the run. With several scenarios
 * it prints one line for each; with one scenario or a test plan, a line for each notable step.
 */
export function followLive(
  path: string,
  {
    screen,
    presentation,
    several,
    progress = new Progress(),
    scenarios = [],
    secrets,
    now,
  }: {
    screen: Screen
    presentation: Presentation & { checks?: readonly TitledCheck[] }
    several: boolean
    progress?: Progress
    /** the ids of those in this history */
    scenarios?: readonly string[]
    secrets?: string[]
    /** the run's clock, in ms */
    now(): number
  },
): Live {
  const state = emptyState(secrets)
  const history = new HistoryTail(path)
  const checks = [...(presentation.checks ?? [])]
  const over = new AbortController()
  // No estimate includes the time that a person takes.
  const workedMs = (): number => (state.since.paused ? state.since.t : now()) - state.pausedMs
  let beganAt = workedMs()
  const sayProgress = (): string | undefined => progress.say(scenarios, workedMs() - beganAt)
  const withProgress = (line: string): string => [line, sayProgress() ?? []].flat().join('; ')
  let saidAt = now()
  let isBrief = several
  const say = (lines: string[]): void => {
    if (lines.length === 0) return
    screen.say(lines.join('\n'))
    saidAt = now()
  }
  const refresh = (): void =>
    say(
      history.read().flatMap(event => {
        if (event.type === 'scenario') checks.unshift(...customChecksIn({ begin: event }))
        if (event.type === 'test-plan') isBrief = false
        const lines = take(state, event, presentation, screen.paint)
        if (event.type === 'scenario' && event.phase === 'begin' && !screen.live && sayProgress())
          return [withProgress(lines.at(-1) ?? '')]
        return isBrief && event.type !== 'pause' ? [] : lines
      }),
    )
  const following = (async () => {
    while (!over.signal.aborted) {
      refresh()
      if (screen.live) screen.show(blockOf(state, now(), screen.paint, sayProgress()))
      else if (now() - saidAt >= remindEveryMs)
        say([...(isBrief ? [] : heldSoFar(state, screen.paint)), withProgress(waitingLine(state, now(), screen.paint))])
      await pause(pollMs, undefined, { signal: over.signal }).catch(() => undefined)
    }
    refresh()
    if (!isBrief) say(heldSoFar(state, screen.paint))
    history.close()
    screen.show([])
  })()
  return {
    ended(scenario) {
      progress.ended(scenario, workedMs() - beganAt)
      beganAt = workedMs()
      // A scenario's last steps come before its result.
      if (!over.signal.aborted) refresh()
      const title = state.plan.casesOf(scenario.id).join('; ') || scenario.title
      if (several) say([endingLine({ ...scenario, title, failures: withTitles(scenario.failures ?? [], checks) })])
    },
    async stop() {
      over.abort()
      await following
    },
  }
}
