// Converts a run's history into the changes that the dashboard draws.
import { customChecksIn, type Check, type Outage, type ScenarioView } from '../../harness/check.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import type {
  LimitValues,
  Evidence,
  HistoryEvent,
  OpEvent,
  RunEvent,
  ScenarioEvent,
  StepEvent,
} from '../../harness/history/history.ts'
import type { Lane, Presentation, Tally } from '../../harness/presentation.ts'
import { nobodyStates } from '../../harness/scenario/scenario.ts'
import { clusterKindOf } from '../cluster-kind.ts'
import { freshMs, takeFault, takeSample, type Faults, type Silent, type LatestStates } from '../known.ts'
import { PlanProgress } from '../plan-progress.ts'
import { inShort } from '../say.ts'
import { titleIn } from '../verdict/check-titles.ts'
import { WriteStall } from './stall.ts'
import type { Change, EvidenceChange, MadeChange, OutageChange, RunChange, StepChange, ThingChange } from './change.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { checkedIn } from '../verdict/scope.ts'
import { scheduleProbe } from '../../harness/history/activity.ts'
import { Underway } from '../underway.ts'
import { exemptionOf } from '../verdict/figures.ts'

export interface DashboardSystem extends Pick<Presentation, 'present' | 'allWrites'> {
  checks: readonly Pick<Check, 'name' | 'title' | 'statement'>[]
}

/** What the checks measure in a scenario that may not have ended yet. */
export interface LiveMeasures {
  outages(view: ScenarioView, t: number): Outage[]
  made(view: ScenarioView): Tally[]
}

/** How often write counts are sent, in ms. They change faster than anyone can read. */
const countsEveryMs = 500
/** How often stale states are removed, in ms. */
const staleEveryMs = 1000
/** How often an ongoing outage is measured, in ms. Each measurement reads the whole scenario. */
const measureEveryMs = 3000
/** Measuring may use at most 1/50 of a CPU. */
const mostShare = 50

export class ChangeBuilder {
  readonly #of: (system: string) => DashboardSystem | undefined
  readonly #measured: LiveMeasures
  #system: DashboardSystem | undefined
  #run: RunEvent | undefined
  #begin: ScenarioEvent | undefined
  /** the events of the current scenario */
  #events: HistoryEvent[] = []
  #t = 0
  readonly #plan = new PlanProgress()
  readonly #underway = new Underway()
  /** the scenarios of the whole suite */
  #schedule: ({ id?: unknown } | null)[] = []
  readonly #faults: Faults = new Map()
  readonly #words: LatestStates = new Map()
  readonly #silent: Silent = new Map()
  /** by endpoint, the node that it belongs to */
  readonly #nodeOf = new Map<string, string>()
  readonly #made = new Map<string, MadeChange>()
  /** by the kind of record written */
  readonly #stalls = new Map<string, WriteStall>()
  #stalled = false
  #countsToldT = 0
  #countsNew = false
  #staleT = 0
  #measureT = Infinity
  #measureEveryMs = measureEveryMs
  /** by outage, the value that was sent last */
  readonly #told = new Map<string, string>()

  constructor(of: (system: string) => DashboardSystem | undefined, measured: LiveMeasures) {
    this.#of = of
    this.#measured = measured
  }

  /** The time of the latest event. */
  get t(): number {
    return this.#t
  }

  take(events: HistoryEvent[]): Change[] {
    return events.flatMap(event => {
      this.#t = Math.max(this.#t, event.t)
      this.#events.push(event)
      return [...this.#take(event), ...this.#taskNews(event), ...this.#passed()]
    })
  }

  #take(event: HistoryEvent): Change[] {
    const { t } = event
    const numbered = this.#plan.take(event)
    switch (event.type) {
      case 'run':
        this.#run = event
        this.#system = this.#of(event.target.system)
        return [{ t, ...runChange(event) }]
      case 'scenario':
        return this.#scenario(event)
      case 'step':
        return [
          numbered ? { t, of: 'numbered', ...numbered } : { t, ...stepChange(event) },
          ...evidenceChanges({ ...event, evidence: this.#worthShowing(event) }, numbered ?? this.#plan.current),
        ]
      case 'fault': {
        const { title, effect, blow } = takeFault(this.#faults, event)
        const { id, node, phase } = event
        if (phase === 'proven-healed') this.#measureT = this.#t
        return [{ t, of: 'fault', id, node, phase, title, effect, blow }]
      }
      case 'sample': {
        if (event.probe === scheduleProbe && Array.isArray(event.value)) this.#schedule = event.value
        if (!this.#system) return []
        const news = takeSample({ words: this.#words, silent: this.#silent, t: this.#t }, event, this.#system.present)
        if (!news) return []
        const { about, name } = news.about
        if (about === 'door' && event.node !== undefined) this.#nodeOf.set(name, event.node)
        if (news.back) this.#measureT = this.#t
        return [{ t, ...this.#thing(about, name) }]
      }
      case 'op':
        return this.#count(event)
      case 'verdict': {
        const { check, verdict, why, short, undecided } = event
        // A check that the target cannot support is not passed by one assertion under its name.
        if (checkedIn({ begin: this.#begin }, [event]).length === 0) return []
        const checks = [...customChecksIn({ begin: this.#begin }), ...(this.#system?.checks ?? [])]
        const statement = checks.find(({ name }) => name === check)?.statement ?? ''
        const title = titleIn(checks, check)
        const ids = { check, displayId: displayId('check', check) }
        return [{ t, of: 'verdict', ...ids, title, statement, verdict, why: inShort({ why, short }), undecided }]
      }
      case 'pause': {
        const { type: _, ...pause } = event
        return [{ of: 'pause', ...pause }]
      }
      case 'remark': {
        const { type: _, ...remark } = event
        return [{ of: 'remark', ...remark }]
      }
      // The samples of the probe `power` show it.
      case 'power':
      case 'test-plan':
      case 'end':
        return []
    }
  }

  #taskNews(event: HistoryEvent): Change[] {
    const before = this.#underway.current
    this.#underway.take(event)
    const task = this.#underway.current
    if (task === before) return []
    const shown = task && { id: task.id, t: task.t, activity: task.activity, observed: task.observed }
    return [{ t: event.t, of: 'task', task: shown }]
  }

  /** Judged lines are not displaced by the text of a page that has a screenshot, or by the routine polls of a case. */
  #worthShowing({ evidence = [], outcome = 'pass', action }: StepEvent): Evidence[] {
    const pictures = evidence.filter(one => kindOf(one) === 'picture')
    const isRoutine = outcome === 'pass' && !action && this.#plan.casesOf(this.#begin?.scenario ?? '').length > 0
    return evidence.filter(
      one =>
        one.judgedLines || pictures.includes(one) || !(isRoutine || pictures.some(({ title }) => title === one.title)),
    )
  }

  #scenario(event: ScenarioEvent): Change[] {
    const { t, phase, error } = event
    const title = this.#plan.casesOf(event.scenario)[0] ?? event.title ?? this.#begin?.title ?? event.scenario
    const version = event.productVersions?.join(', ')
    this.#stalls.clear()
    if (phase === 'end') {
      const measured = this.#measure(true)
      const unchecked = this.#events.filter(({ type, ...event }) => type === 'step' && 'unwatched' in event)
      const unseen = (this.#begin?.unseen?.length ?? 0) + unchecked.length
      return [...measured, { t, of: 'scenario', phase, title, error, unseen, version }]
    }
    this.#begin = event
    this.#events = [event]
    this.#made.clear()
    const number = this.#schedule.findIndex(one => one?.id === event.scenario) + 1
    const position = number > 0 && this.#schedule.length > 1 ? { number, all: this.#schedule.length } : undefined
    return [{ t, of: 'scenario', phase, title, position, limitMs: outageLimit(this.#run, event), version }]
  }

  #thing(about: Lane['about'], name: string): ThingChange {
    const words = [...this.#words.values()]
      .filter(word => word.about === about && word.name === name && word.t > this.#t - freshMs)
      .toSorted((a, b) => a.by.localeCompare(b.by))
      .map(({ style, text, holder, upstream }) => ({
        style,
        text,
        holder,
        upstream: upstream && this.#named(upstream),
      }))
    return { of: 'thing', about, name, words, node: this.#nodeOf.get(name), silentT: this.#silent.get(name) }
  }

  /** The node that has this address. Anything else stays as it is. */
  #named(address: string): string {
    return this.#run?.target.nodes.find(({ addresses }) => Object.values(addresses).includes(address))?.name ?? address
  }

  #count({ t, f, phase, kept }: OpEvent): Change[] {
    const writes = this.#system?.allWrites.find(({ create }) => create === f)
    if (!writes) return []
    const { thing } = writes
    const stall = this.#stalls.get(thing) ?? new WriteStall()
    this.#stalls.set(thing, stall)
    if (!kept) stall.take({ t, phase })
    if (phase === 'invoke') return []
    const counts = this.#made.get(thing) ?? { of: 'made', thing, acknowledged: 0, refused: 0, unknown: 0 }
    counts[({ ok: 'acknowledged', fail: 'refused', info: 'unknown' } as const)[phase]] += 1
    this.#made.set(thing, counts)
    this.#countsNew = true
    return []
  }

  /** The changes that are due only because time has passed. */
  #passed(): Change[] {
    const changes = this.#stallNews()
    const t = this.#t
    if (this.#countsNew && t - this.#countsToldT >= countsEveryMs) changes.push(...this.#counts())
    if (t - this.#staleT >= staleEveryMs) {
      this.#staleT = t
      for (const [key, word] of this.#words) {
        if (word.t > t - freshMs) continue
        this.#words.delete(key)
        changes.push({ t: word.t + freshMs, ...this.#thing(word.about, word.name) })
      }
      if (this.#silent.size > 0 || this.#stalled) this.#measureT = Math.min(this.#measureT, t + this.#measureEveryMs)
    }
    if (t >= this.#measureT) changes.push(...this.#measure())
    return changes
  }

  #stallNews(): Change[] {
    const since = [...this.#stalls.values()].flatMap(stall => stall.since(this.#t) ?? [])
    if (this.#stalled === since.length > 0) return []
    this.#stalled = !this.#stalled
    if (!this.#stalled) this.#measureT = this.#t
    return [{ t: Math.min(this.#t, ...since), of: 'stall', lasts: this.#stalled }]
  }

  #counts(): Change[] {
    this.#countsNew = false
    this.#countsToldT = this.#t
    return [...this.#made.values()].map(counts => ({ t: this.#t, ...counts }))
  }

  #measure(atEnd = false): Change[] {
    this.#measureT = Infinity
    if (!this.#begin) return []
    const from = performance.now()
    const events = this.#events
    const view: ScenarioView = {
      scenario: this.#begin.scenario,
      run: this.#run,
      begin: this.#begin,
      end: undefined,
      bounds: { ...this.#run?.bounds, ...this.#begin.bounds },
      get events() {
        return events.toSorted((a, b) => a.t - b.t)
      },
    }
    const lasting = !atEnd && (this.#silent.size > 0 || this.#stalled)
    const outages = this.#measured
      .outages(view, this.#t)
      // "No outage" is certain only once the fault is healed.
      .filter(({ ms, id }) => ms > 0 || !this.#faults.has(id))
      .flatMap(outage => [outage.id, ...(outage.alsoFaults ?? [])].map(id => this.#outage({ ...outage, id }, lasting)))
    const changes: Change[] = outages.filter(({ id, ms, toT }) =>
      this.#isNews(id, toT === undefined ? 'lasts' : `${ms}`),
    )
    if (lasting) {
      const counts = outages.some(({ toT }) => toT === undefined)
      if (this.#isNews('silence', `${counts}`)) changes.push({ t: this.#t, of: 'silence', counts })
    } else this.#told.delete('silence')
    if (atEnd) {
      for (const { lost, ...tally } of this.#measured.made(view))
        this.#made.set(tally.thing, { of: 'made', ...tally, lost: lost?.length })
      changes.push(...this.#counts())
    }
    this.#measureEveryMs = Math.max(measureEveryMs, mostShare * (performance.now() - from))
    return changes
  }

  /** Dated by its start. An outage of 0 ms is dated now. */
  #outage(outage: Outage, lasting: boolean): OutageChange & { t: number } {
    const { id, ms, from, to, countedFrom, limitName, endedByHeal } = outage
    const open = lasting && this.#t - to < measureEveryMs
    const isExempt = (open || endedByHeal) && exemptionOf(this.#begin)
    return {
      t: ms > 0 ? from : this.#t,
      of: 'outage',
      id,
      ms,
      countedFrom,
      limitMs: isExempt ? undefined : outageLimit(this.#run, this.#begin, limitName),
      ...(open ? {} : { toT: ms > 0 ? to : this.#t }),
    }
  }

  #isNews(what: string, said: string): boolean {
    if (this.#told.get(what) === said) return false
    this.#told.set(what, said)
    return true
  }
}

function runChange({ target, clock }: RunEvent): RunChange {
  return {
    of: 'run',
    name: target.name,
    startedAt: clock.utc,
    cluster: clusterKindOf(target),
    nodes: target.nodes.map(({ name, addresses }) => ({ name, address: Object.values(addresses)[0] ?? '' })),
  }
}

function stepChange(event: StepEvent): StepChange {
  const { step, phase, title, stage = '', check, observed, outcome, within, attested } = event
  return {
    of: 'step',
    step,
    phase,
    title,
    stage,
    check,
    observed,
    outcome,
    attestedBy: attested?.by,
    ...(within === undefined ? {} : { limitMs: milliseconds(within) }),
  }
}

/** The last of each kind stays on the screen, so those with judged lines come last. */
function evidenceChanges({ t, evidence = [] }: StepEvent, numbered: EvidenceChange['step']): Change[] {
  const step = numbered && { case: numbered.case, number: numbered.number }
  return evidence
    .toSorted((a, b) => Number('judgedLines' in a) - Number('judgedLines' in b))
    .flatMap((one): Change[] => {
      const { title, path, judgedLines } = one
      const kind = kindOf(one)
      return kind ? [{ t, of: 'evidence', title, kind, path, judgedLines, step }] : []
    })
}

/** Logs are left out, because they cannot be read on a projector. */
function kindOf({ contentType, path }: Evidence): EvidenceChange['kind'] | undefined {
  if (/^image\/(png|jpeg|webp)/.test(contentType)) return 'picture'
  return contentType.startsWith('text/plain') && !path.endsWith('.log') ? 'text' : undefined
}

function outageLimit(
  run: RunEvent | undefined,
  begin: ScenarioEvent | undefined,
  name = 'outageMs',
): number | undefined {
  const limits: LimitValues = { ...run?.bounds, ...begin?.bounds }
  const sources = { ...run?.boundSources, ...begin?.boundSources }
  return sources[name]?.startsWith(nobodyStates) ? undefined : limits[name]
}
