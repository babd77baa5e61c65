// Asserts `inSync` and `checks` in every scenario: before the first fault, before each heal, and after recovery.
import type { ScenarioView } from '../../../check.ts'
import type { Calibration } from '../../../history/schema/machine-samples.ts'
import { message, nested } from '../../../message.ts'
import type { Expectation } from '../../../scenario/steps/story.ts'
import type { TargetNode } from '../../../target/target.ts'
import { now } from '../../../time/clock.ts'
import { milliseconds } from '../../../time/duration.ts'
import type { AfterChange, Observer, ObserverParts, ScenarioTeardown } from '../../contract/observer.ts'
import type { Calibrated } from '../../contract/system.ts'
import { closedEverywhere } from '../health.ts'
import { timeoutsFor } from '../limits.ts'
import { timeoutFor } from '../sampler/pace.ts'
import type { Status } from '../sampler/status.ts'
import type { GenericTarget } from '../target.ts'
import { syncedItemsOf } from './by-shard.ts'
import { checkByMoment, statusLag } from './checks.ts'
import { confirmed, finalAfter } from '../../../sources/confirmed.ts'
import { ItemWatch } from './item-watch.ts'
import type { Moment, NamedCheck, Source } from '../../../sources/keys.ts'
import { answersAt, lookAtCheck, placesFor } from './named-check.ts'
import { keepsMembers, Members } from '../../../sources/members.ts'
import type { Answer } from '../../../sources/note.ts'
import { readLimitS } from '../../../sources/output.ts'
import { isOnEachNode, momentsOf } from '../../../sources/placeholders.ts'
import { situationAt } from './situation.ts'
import { Sources } from './sources.ts'
import { changedOnPurpose } from '../../../scenario/titles.ts'
import type { Reach } from '../../../sources/where.ts'
import { expectationOf } from '../../../sources/conditions.ts'

export class Inspector implements Observer {
  readonly name = 'GUI and CLI checks'
  readonly #parts: ObserverParts<GenericTarget>
  readonly #sources: Sources
  readonly #items: ItemWatch[]
  /** `MOMENT NAME` of each check that was asserted */
  readonly #asserted = new Set<string>()
  readonly #members: Members
  /** the last assertion on a page */
  #lastOnPage: Promise<unknown> = Promise.resolve()

  constructor(parts: ObserverParts<GenericTarget>, status?: Status) {
    this.#parts = parts
    this.#members = new Members(parts.access.target.nodes)
    this.#sources = new Sources(parts.access, parts.browser, status, key => limitSOf(key, parts.calibrated))
    const shared = { ...parts, sources: this.#sources, expect: this.#expect.bind(this) }
    this.#items = syncedItemsOf(parts.access.target).map(([name, item]) => new ItemWatch(name, item, shared))
  }

  async start(): Promise<void> {
    const reach = { intact: this.#sources.target.nodes, impaired: [] }
    await this.#inspect('before', reach)
    // In turn, because pages share one browser.
    for (const [name, check] of this.#checksAt('after'))
      if (keepsMembers(check) && !momentsOf(check).includes('before'))
        await this.#rememberMembers(name, check, reach).catch(() => undefined)
  }

  async beforeHeal(view: ScenarioView, signal: AbortSignal): Promise<void> {
    const { story, history } = this.#parts
    const { target } = this.#sources
    const situation = situationAt(view, now(history.clock), milliseconds(timeoutsFor(target).noticed))
    if (!situation?.isNoticed) return
    const { hasQuorum, wasServed, writesStall, withoutQuorum } = situation
    const nodes = (names: string[]): TargetNode[] => target.nodes.filter(({ name }) => names.includes(name))
    const reach = { intact: nodes(situation.intact), impaired: nodes(situation.impaired) }
    // A hanging database may still pass `isPrimary`, and its web server still answer.
    const isSettled = hasQuorum && (wasServed || (!writesStall && (await this.#isServed(reach, signal))))
    // An address that belongs to no node may lead to the majority.
    const ofMinority = this.#checksAt('no-quorum').filter(([, check]) =>
      isOnEachNode(check) ? withoutQuorum.length > 0 : !hasQuorum,
    )
    story.stage('observe')
    await Promise.all([
      isSettled ? this.#inspect('during', reach) : undefined,
      ...ofMinority.map(entry => this.#expectCheck(entry, 'no-quorum', { intact: nodes(withoutQuorum), impaired: [] })),
    ])
    if (isSettled) await this.#change({ intact: reach.intact, away: nodes(situation.away) }, signal)
    story.stage('heal')
  }

  async beforeChange(names: string[], signal: AbortSignal): Promise<AfterChange> {
    const nodes = this.#sources.target.nodes.filter(({ name }) => names.includes(name))
    // In turn, because pages share one browser.
    const watches = new Map<string, () => Promise<boolean>>()
    for (const item of this.#items) watches.set(item.name, await item.beforeCommand(nodes, signal))
    return async () => {
      for (const [name, hasChanged] of watches)
        if (await hasChanged()) await this.#parts.story.step(changedOnPurpose([name]), async () => undefined)
    }
  }

  async stop({ finished, healed, decided }: ScenarioTeardown): Promise<void> {
    const hasRecovered = finished && healed && !decided
    try {
      if (!hasRecovered) return
      // The clients have stopped, and steps of any other stage would extend the time in which they must be seen.
      this.#parts.story.stage('judge')
      await this.#compareItems('after', this.#sources.target.nodes)
    } finally {
      await using _pages = { [Symbol.asyncDispose]: () => this.#sources.closePages() }
      await this.#finish(hasRecovered)
    }
  }

  /** One change may show in several items, so they are read once every change is made. */
  async #change(nodes: { intact: TargetNode[]; away: TargetNode[] }, signal: AbortSignal): Promise<void> {
    let origin: string | undefined
    try {
      for (const item of this.#items) origin = (await item.change(nodes, signal)) ?? origin
    } finally {
      await Promise.all(this.#items.map(async item => origin && item.follow(nodes.intact, origin)))
    }
  }

  /** The checks after recovery run once the changes are undone, since they may expect the original state. */
  async #finish(hasRecovered: boolean): Promise<void> {
    const failures: unknown[] = []
    const items = this.#items.toReversed()
    for (const item of items) await item.undo().catch((error: unknown) => failures.push(error))
    if (hasRecovered && failures.length === 0) await Promise.all(items.map(item => item.expectOriginal()))
    for (const item of items) await item.heal().catch((error: unknown) => failures.push(error))
    if (failures.length > 0) throw failures.at(-1)
    if (!hasRecovered) return
    const reach = { intact: this.#sources.target.nodes, impaired: [] }
    await Promise.all(this.#checksAt('after').map(entry => this.#expectCheck(entry, 'after', reach)))
    this.#recordUnasserted()
    this.#recordCaveats()
  }

  async #isServed({ intact, impaired }: Reach, signal: AbortSignal): Promise<boolean> {
    const { target } = this.#sources
    const [closed, primary] = await Promise.all([
      closedEverywhere(target, [...intact, ...impaired], this.#parts.access),
      this.#sources.primaryAmong([intact, impaired], signal).catch(() => undefined),
    ])
    const needsPrimary = target.onNodes.holds !== undefined && !target.activeActive
    return intact.length + impaired.length > 0 && closed.length === 0 && (primary !== undefined || !needsPrimary)
  }

  async #inspect(moment: Moment, reach: Reach): Promise<void> {
    await Promise.all([
      ...this.#checksAt(moment).map(entry => this.#expectCheck(entry, moment, reach)),
      this.#compareItems(moment, reach.intact),
    ])
  }

  async #compareItems(moment: Moment, nodes: TargetNode[]): Promise<void> {
    await Promise.all(
      this.#items.map(item => {
        const title = titleAt(moment, message('step.in-sync', '{name} is in sync', { name: item.name }))
        return moment === 'before' ? item.start(title, this.#parts.story.signal) : item.compare(title, nodes)
      }),
    )
  }

  /** A check that is asserted only after the recovery need not hold now. If it does, this is its reference. */
  async #rememberMembers(name: string, check: NamedCheck, reach: Reach): Promise<void> {
    const [sources, { signal }] = [this.#sources, this.#parts.story]
    const places = (await placesFor(check, reach, sources, signal)) ?? []
    this.#members.remember(check, await answersAt(name, check, { places, sources }, signal), 0)
  }

  async #expectCheck([name, check]: [string, NamedCheck], moment: Moment, reach: Reach): Promise<void> {
    const sources = this.#sources
    // A fault may have taken away every node of the check. If the nodes cannot be asked, the assertion says so.
    const places = await placesFor(check, reach, sources, this.#parts.story.signal).catch(() => undefined)
    if (places?.length === 0) return
    this.#asserted.add(`${moment} ${name}`)
    const further = (answers: Answer[]): Answer[] => {
      if (moment === 'before') this.#members.remember(check, answers, 0)
      return moment === 'after' ? this.#members.required(check, answers, 1) : answers
    }
    await this.#expect(checkTitleAt(moment, name), { ...check, key: `checks.${name}` }, places?.length ?? 1, {
      check: checkByMoment[moment].name,
      expected: expectationOf(check),
      look: signal => lookAtCheck(name, check, { reach, sources, beforeFault: moment === 'before', further }, signal),
    })
  }

  /** The history has the outcome. A failure does not end the scenario, whose other checks still count. */
  #expect<T>(
    title: string,
    { page, key }: Source & { key: string },
    places: number,
    expectation: Expectation<T>,
  ): Promise<T | undefined> {
    const { viewsAgreeMs = statusLag.limit } = this.#sources.target.bounds
    const { story, history } = this.#parts
    const due = now(history.clock) + viewsAgreeMs
    const assert = (): Promise<T | undefined> => {
      // The time that a page waits for its turn counts toward its lag.
      const lagS = Math.round(Math.max(0, due - now(history.clock)) / 100) / 10
      const within = `${lagS + this.#sources.limitS(key) * (page === undefined ? 1 : places)}s` as const
      const look =
        page === undefined ? finalAfter((lagS + readLimitS) * 1000, confirmed(expectation.look)) : expectation.look
      return story.expect(title, { ...expectation, look, within, every: '1s' }).catch(() => undefined)
    }
    if (page === undefined) return assert()
    // As in `readEach`, one page is read at a time.
    const asserted = this.#lastOnPage.then(assert)
    this.#lastOnPage = asserted
    return asserted
  }

  #checksAt(moment: Moment): [string, NamedCheck][] {
    return Object.entries(this.#sources.target.checks ?? {}).filter(([, check]) => momentsOf(check).includes(moment))
  }

  #recordCaveats(): void {
    const all = this.#items.flatMap(({ name, caveats }) => caveats.map(caveat => ({ name, caveat })))
    for (const [index, [caveat, items]] of [...Map.groupBy(all, one => one.caveat)].entries()) {
      const title = `inSync ${items.map(({ name }) => name).join(', ')}: ${caveat}`
      this.#parts.history.append({
        type: 'step',
        step: `inSync#${index}`,
        phase: 'end',
        stage: 'judge',
        title,
        isCaveat: true,
      })
    }
  }

  /** A check that was never asserted is reported as not checked. */
  #recordUnasserted(): void {
    const { history, checks } = this.#parts
    for (const [moment, why] of Object.entries(whyUnasserted()) as [Moment, string][]) {
      const check = checkByMoment[moment].name
      for (const [name] of checks.includes(check) ? this.#checksAt(moment) : [])
        if (!this.#asserted.has(`${moment} ${name}`))
          history.append({
            type: 'step',
            step: `checks.${name}#${moment}`,
            phase: 'end',
            stage: 'judge',
            title: message('step.not-checked', '{step} (not checked)', { step: nested(checkTitleAt(moment, name)) }),
            check,
            unwatched: why,
          })
    }
  }
}

/** It fits two readings, since one that began just before the lag ended may still be stale. */
function limitSOf(key: string, calibrated: Calibrated | undefined): number {
  const measured = (calibrated?.samples ?? []).map(({ value }) => value as Calibration).filter(one => one.key === key)
  return timeoutFor(Math.max(0, ...measured.map(({ tookMs }) => tookMs)), readLimitS * 1000) / 1000
}

function whyUnasserted(): Record<Moment, string> {
  const noNode = message('reason.check-has-no-node', 'the cluster has no node that its `on` selects')
  return {
    before: noNode,
    after: noNode,
    during: message(
      'reason.never-settled-during-fault',
      'no fault lasted until the service had settled and left a node to ask',
    ),
    'no-quorum': message('reason.never-without-quorum', 'no node that could be asked stayed without quorum'),
  }
}

function checkTitleAt(moment: Moment, name: string): string {
  return titleAt(moment, message('step.named-check', 'check {name}', { name }))
}

function titleAt(moment: Moment, title: string): string {
  const step = nested(title)
  switch (moment) {
    case 'before':
      return message('step.before-first-fault', '{step} before the first fault', { step })
    case 'during':
      return message('step.during-the-fault', '{step} during the fault', { step })
    case 'after':
      return message('step.after-recovery', '{step} after recovery', { step })
    case 'no-quorum':
      return message('step.without-quorum', '{step} without quorum', { step })
  }
}
