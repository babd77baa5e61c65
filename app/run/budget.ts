// `--budget`: works out when the last scenario must end, so that the heal and the reports still fit.
import { displayId } from '../../harness/history/stored-ids.ts'
import type { RunContext } from '../../harness/run-context.ts'
import { hasContainers, type Target } from '../../harness/target/target.ts'
import type { CatalogueEntry } from '../catalogue/catalogue.ts'
import { eventsOf } from '../catalogue/dry-run.ts'
import { expectedTimes } from '../catalogue/schedule.ts'
import { withTestPlan } from '../catalogue/test-plan/in-run.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { sayNoTime, waitsForOthers } from '../scenario/within-budget.ts'
import type { Part } from './run-parts.ts'
import { limited } from '../../harness/time/deadline.ts'
import { count, sayFirst } from '../../reports/say.ts'
import { startMsOf } from '../catalogue/usual-times.ts'

/** A server may have to boot before it is healed. The reports take longer the longer the histories are. */
const usualMs = { runner: 10_000, healOfContainers: 45_000, healOfServers: 300_000, reports: 15_000 }
const reportsShare = 0.03
/** A scenario that was stopped needs more than it had, so no budget is spent on the same overrun again and again. */
const margin = 1.2

interface Asked {
  minutes: number
  /** by scenario, how long its longest earlier attempt took */
  tookMs: ReadonlyMap<string, number>
  /** when the command started, as `Date.now()` gives it */
  startedAt?: number
}

/** The budget has no room for this part of the run. */
export class OutOfTime extends ExitError {
  constructor(why: string) {
    super(exitCodes.usage, why)
  }
}

export class Budget {
  /** for the runner */
  readonly times: NonNullable<RunContext['budget']>
  readonly #minutes: number
  /** by scenario, how long its actions may take */
  readonly #allowedMs: Record<string, number>

  static async of(parts: [Part, ...Part[]], asked: Asked): Promise<Budget> {
    const { minutes, tookMs, startedAt = performance.timeOrigin } = asked
    const expectedMs: Record<string, number> = {}
    const allowedMs: Record<string, number> = {}
    let closingMs = 0
    for (const part of parts)
      for (const scenario of part.scenarios) {
        const [ms = 0] = await expectedTimes(targetOf(part), [scenario])
        expectedMs[scenario.id] = ms && Math.max(ms, margin * (tookMs.get(scenario.id) ?? 0))
        allowedMs[scenario.id] = ms && (await allowedMsIn(targetOf(part), scenario))
        if (scenario.onlyWith) closingMs += ms
      }
    const target = targetOf(parts[0])
    const bootsFast = target.twin || target.simulator || target.kubernetes || hasContainers(target)
    const healMs = bootsFast ? usualMs.healOfContainers : usualMs.healOfServers
    const reportsMs = usualMs.reports + reportsShare * tookMs.values().reduce((sum, ms) => sum + ms, minutes * 60_000)
    const stopAt = startedAt + minutes * 60_000 - healMs - reportsMs - closingMs
    return new Budget(minutes, { stopAt, expectedMs }, allowedMs)
  }

  private constructor(minutes: number, times: Budget['times'], allowedMs: Record<string, number>) {
    this.#allowedMs = allowedMs
    this.#minutes = minutes
    this.times = times
  }

  get leftMs(): number {
    return Math.floor(this.times.stopAt - Date.now())
  }

  /** Says how many scenarios should fit, one after the other, and whose actions may outlast the budget. */
  forecast(parts: Part[]): string {
    let leftMs = this.leftMs
    const risky: string[] = []
    const fitting = parts.flatMap(part => {
      let [setupMs, hasPostponed] = [startMsOf(targetOf(part)), false]
      return this.#timed(part).filter(scenario => {
        const ms = setupMs + this.#msOf(scenario)
        const fits = ms <= leftMs && !(hasPostponed && waitsForOthers(scenario, targetOf(part)))
        if (fits) [leftMs, setupMs] = [leftMs - ms, 0]
        if (fits && (this.#allowedMs[scenario.id] ?? 0) > leftMs) risky.push(displayId('scenario', scenario.id))
        hasPostponed ||= !fits
        return fits
      })
    })
    const all = parts.flatMap(part => this.#timed(part))
    const unless = risky.length > 0 ? `, unless the actions of ${sayFirst(risky)} use their whole \`timeout\`` : ''
    return `--budget ${this.#minutes}min should be enough for ${fitting.length} of ${count(all.length, 'scenario')}${unless}`
  }

  /** Puts the parts first in which something fits. Throws ExitError 2 if there is none. */
  ordered(parts: [Part, ...Part[]]): [Part, ...Part[]] {
    const setupMs = startMsOf(targetOf(parts[0]))
    const first = parts.find(part => this.#lackingMs([part], setupMs) <= 0)
    if (!first) throw new OutOfTime(this.#sayTooSmall(parts, setupMs))
    return [first, ...parts.filter(part => part !== first)]
  }

  /** Throws `OutOfTime` if it is not worth starting the cluster of these parts, or if that takes all the time. */
  async starting<T>(parts: Part[], start: (signal: AbortSignal) => Promise<T>, interrupted: AbortSignal): Promise<T> {
    if (this.#lackingMs(parts, usualMs.runner) > 0) throw new OutOfTime(sayNoTime())
    using limit = limited(Math.max(0, this.leftMs), interrupted)
    return await start(limit.signal).catch((error: unknown) => {
      const isUnhealed = error instanceof ExitError && error.code === exitCodes.unhealed
      throw limit.expired && !isUnhealed ? new OutOfTime('the time budget ran out before the cluster was ready') : error
    })
  }

  /** Throws `OutOfTime` if the first cluster took so long to start that the run would make no progress. */
  requireProgress(parts: Part[]): void {
    if (this.#lackingMs(parts, usualMs.runner) > 0) throw new OutOfTime(this.#sayTooSmall(parts, usualMs.runner))
  }

  #sayTooSmall(parts: Part[], setupMs: number): string {
    const needed = Math.ceil(this.#minutes + this.#lackingMs(parts, setupMs) / (1 - reportsShare) / 60_000)
    const id = displayId('scenario', this.#shortest(parts)?.id ?? '')
    return (
      `--budget ${this.#minutes}min is too small for anything that is left, so nothing was run. ` +
      `${id} needs --budget ${needed}min, with the setup, the heal and the reports.`
    )
  }

  #lackingMs(parts: Part[], setupMs: number): number {
    const shortest = this.#shortest(parts)
    return shortest ? setupMs + this.#msOf(shortest) - this.leftMs : 0
  }

  /** Of those that may run first. */
  #shortest(parts: Part[]): CatalogueEntry | undefined {
    return parts
      .flatMap(part => this.#timed(part).filter((one, index) => index === 0 || !waitsForOthers(one, targetOf(part))))
      .toSorted((a, b) => this.#msOf(a) - this.#msOf(b))[0]
  }

  #timed({ scenarios }: Part): CatalogueEntry[] {
    return scenarios.filter(one => this.#msOf(one) > 0 && !one.onlyWith)
  }

  #msOf({ id }: CatalogueEntry): number {
    return this.times.expectedMs[id] ?? 0
  }
}

/** An action is never stopped. But its `timeout` is no estimate: most actions end long before it. */
async function allowedMsIn(target: Target, scenario: CatalogueEntry): Promise<number> {
  const events = await eventsOf(target, scenario).catch(() => [])
  return events.reduce((sum, event) => sum + (event.does === 'expect' ? (event.allowedMs ?? 0) : 0), 0)
}

function targetOf({ target, scenarios }: Part): Target {
  return withTestPlan(target.described, scenarios)
}

/** By scenario, how long its longest attempt took. */
export function longestTimes(attempts: { id: string; tookMs?: number }[]): Map<string, number> {
  const times = attempts.map(({ id, tookMs = 0 }) => [id, tookMs] as const)
  return new Map(times.toSorted(([, a], [, b]) => a - b))
}
