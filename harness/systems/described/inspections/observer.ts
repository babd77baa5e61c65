// Asserts `inSync` and `checks` in every scenario: before the first fault, before each heal, and after recovery.
import type { ScenarioView } from '../../../check.ts'
import { message, nested } from '../../../message.ts'
import type { Expectation } from '../../../steps/story.ts'
import type { TargetNode } from '../../../target.ts'
import { now } from '../../../time/clock.ts'
import { milliseconds } from '../../../time/duration.ts'
import type { Observer, ObserverParts, ScenarioTeardown } from '../../observer.ts'
import { closedEverywhere } from '../health.ts'
import { timeoutsFor } from '../limits.ts'
import type { DescribedTarget } from '../target.ts'
import { checkByMoment, nodesStayInSync, statusLag } from './checks.ts'
import { lookAtItem } from './in-sync.ts'
import type { Moment, NamedCheck, Source } from './keys.ts'
import { expectationOf, lookAtCheck, placesFor, type Reach } from './named-check.ts'
import { readLimitS } from './output.ts'
import { isOnEachNode, momentsOf } from './placeholders.ts'
import { situationAt } from './situation.ts'
import { placesOf, Sources } from './sources.ts'

export class Inspector implements Observer {
  readonly name = 'GUI and CLI checks'
  readonly #parts: ObserverParts<DescribedTarget>
  readonly #sources: Sources
  /** the lines of each `inSync` item, if its nodes agreed before the first fault */
  readonly #before = new Map<string, string[] | undefined>()
  /** `MOMENT NAME` of each check that was asserted */
  readonly #asserted = new Set<string>()
  /** the last assertion on a page */
  #lastOnPage: Promise<unknown> = Promise.resolve()

  constructor(parts: ObserverParts<DescribedTarget>) {
    this.#parts = parts
    this.#sources = new Sources(parts.access, parts.browser)
  }

  start(): Promise<void> {
    return this.#inspect('before', { intact: this.#sources.target.nodes, impaired: [] })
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
    story.stage('heal')
  }

  async stop({ finished, healed, decided }: ScenarioTeardown): Promise<void> {
    try {
      if (!finished || !healed || decided) return
      // The clients have stopped, and steps of any other stage would extend the time in which they must be seen.
      this.#parts.story.stage('judge')
      await this.#inspect('after', { intact: this.#sources.target.nodes, impaired: [] })
      this.#recordUnasserted()
    } finally {
      await this.#sources.closePages()
    }
  }

  async #isServed({ intact, impaired }: Reach, signal: AbortSignal): Promise<boolean> {
    const { target } = this.#sources
    const [closed, primary] = await Promise.all([
      closedEverywhere(target, [...intact, ...impaired]),
      this.#sources.primaryAmong([intact, impaired], signal).catch(() => undefined),
    ])
    const needsPrimary = target.onNodes.holds !== undefined && !target.activeActive
    return intact.length + impaired.length > 0 && closed.length === 0 && (primary !== undefined || !needsPrimary)
  }

  async #inspect(moment: Moment, reach: Reach): Promise<void> {
    const sources = this.#sources
    await Promise.all([
      ...this.#checksAt(moment).map(entry => this.#expectCheck(entry, moment, reach)),
      ...Object.entries(sources.target.inSync ?? {}).map(async ([name, item]) => {
        const places = placesOf(item, reach.intact)
        const before = this.#before.get(name)
        // Its failure before the first fault is recorded, and one copy alone has nothing to be compared with.
        if (moment !== 'before' && places.length < (before ? 1 : 2)) return
        const title = titleAt(moment, message('step.in-sync', '{name} is in sync', { name }))
        const lines = await this.#expect(title, item, places.length, {
          check: nodesStayInSync.name,
          expected: before
            ? message('reason.same-lines-as-before', 'the same lines as before the first fault')
            : message('reason.same-lines-everywhere', 'the same lines on every node'),
          look: signal => lookAtItem(name, item, { places, before, sources }, signal),
        })
        if (moment === 'before') this.#before.set(name, lines)
      }),
    ])
  }

  async #expectCheck([name, check]: [string, NamedCheck], moment: Moment, reach: Reach): Promise<void> {
    const sources = this.#sources
    // A fault may have taken away every node of the check. If the nodes cannot be asked, the assertion says so.
    const places = await placesFor(check, reach, sources, this.#parts.story.signal).catch(() => undefined)
    if (places?.length === 0) return
    this.#asserted.add(`${moment} ${name}`)
    await this.#expect(checkTitleAt(moment, name), check, places?.length ?? 1, {
      check: checkByMoment[moment].name,
      expected: expectationOf(check),
      look: signal => lookAtCheck(name, check, { reach, sources }, signal),
    })
  }

  /** The history has the outcome. A failure does not end the scenario, whose other checks still count. */
  #expect<T>(title: string, { page }: Source, places: number, expectation: Expectation<T>): Promise<T | undefined> {
    const { viewsAgreeMs = statusLag.limit } = this.#sources.target.bounds
    const { story, history } = this.#parts
    const due = now(history.clock) + viewsAgreeMs
    const assert = (): Promise<T | undefined> => {
      // The time that a page waits for its turn counts toward its lag.
      const lagS = Math.round(Math.max(0, due - now(history.clock)) / 100) / 10
      const within = `${lagS + readLimitS * (page === undefined ? 1 : places)}s` as const
      return story.expect(title, { ...expectation, within, every: '1s' }).catch(() => undefined)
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
