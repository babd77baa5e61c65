// The body of a compiled test case: it performs the numbered steps with `t`, and waits for health after each heal.
import type { ScenarioContext } from '../../../harness/scenario/context.ts'
import type { Remembered, Since, SourceOptions, StepSource } from '../../../harness/scenario/source-steps.ts'
import { longForm } from '../../../harness/source.ts'
import { tokensIn } from '../../../harness/sources/encoding/request.ts'
import { variableOf } from '../../../harness/systems/shared/source-steps/index.ts'
import { valuesUsedBy } from '../../../harness/systems/shared/source-steps/passed-on.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { Injections, type Action, type Findings, type Setting } from './injections.ts'
import { atKey, oneOf, PlanMistake, spelt, unknownName } from './mistake.ts'
import { confirmPreconditions } from './preconditions.ts'
import { type Case, type Step, type TestPlan } from './schema.ts'
import { servicesIn } from './services.ts'
import { titleOf } from './titles.ts'
import { TimedSteps } from './timed-steps.ts'

/** In a dry run, it rejects with a `PlanMistake`. */
export async function perform(
  t: ScenarioContext,
  plan: TestPlan,
  chain: readonly Case[],
  preferred?: Setting['preferred'],
): Promise<Findings> {
  using timed = new TimedSteps(chain)
  const injections = new Injections(t, {
    faults: plan.faults,
    preferred,
    steps: chain.flatMap(({ steps: all = [] }) => all),
    beforeAction: (fault, action) => steps.beforeAction(fault, action),
  })
  const steps: Steps = new Steps(t, injections, { timed, all: chain.flatMap(({ steps: all = [] }) => all) })
  // Clients must be connected before the first fault.
  if (chain.some(({ steps: all }) => all?.some(({ fault }) => fault))) await t.expectServed(t.cluster.nodes)
  for (const testCase of chain) {
    const { id, steps: all = [] } = testCase
    await confirmPreconditions(t.story, testCase)
    for (const [index, step] of all.entries()) {
      const options = { expected: step.expected, planStep: { case: id, number: index + 1 } }
      try {
        await t.step(titleOf(step), () => steps.take(step, all.slice(index + 1)), options)
      } catch (cause) {
        throw t.dryRun ? new PlanMistake(['cases', plan.cases.indexOf(testCase), 'steps', index], cause) : cause
      }
    }
  }
  if (injections.areOpen) await steps.take({ heal: ['all'] }, [])
  return injections.findings
}

export class Steps {
  readonly #t: ScenarioContext
  readonly #injections: Injections
  readonly #timed: TimedSteps | undefined
  readonly #tokens: string[]
  readonly #passedOn: Set<string>
  readonly #values = new Map<string, Remembered>()
  /** false from a fault until the cluster is seen to have recovered */
  #isSettled = true
  #current: Step = {}

  /** Without `timed`, `since` is ignored. `all` are the steps that share their remembered values. */
  constructor(
    t: ScenarioContext,
    injections: Injections,
    { timed, all = [] }: { timed?: TimedSteps; all?: Step[] } = {},
  ) {
    const sources = all
      .flatMap(step => [step.check, step.do, step.undo, step.prove, step.from])
      .map(source => longForm(source ?? {}))
    this.#tokens = sources.flatMap(tokensIn)
    const uses = sources.map(valuesUsedBy)
    const compared = [...uses.flatMap(one => one.compared), ...all.map(one => variableOf('VALUE', one.compare ?? ''))]
    this.#passedOn = new Set(uses.flatMap(({ sent }) => sent)).difference(new Set(compared))
    this.#timed = timed
    this.#t = t
    this.#injections = injections
  }

  /** `following` are the later steps of its case. */
  async take(step: Step, following: Step[]): Promise<void> {
    if (step.fault !== undefined) this.#isSettled = false
    this.#current = step
    if (!(await this.#timed?.assert(step))) await this.#act(step)
    if (this.#isRecovering && !recoversLater(following)) await this.#expectHealthy()
  }

  async beforeAction(fault: Step, action: Action): Promise<void> {
    await this.#timed?.start({ acting: this.#current, fault, action }, (step, since) => this.#act(step, since))
  }

  get #isRecovering(): boolean {
    return !this.#isSettled && !this.#injections.areOpen
  }

  /** Such a command has to wait if the cluster has yet to elect a primary. */
  #runsOnPrimary({ do: action, on = ['role primary'] }: Step): boolean {
    return longForm(action ?? {}).command !== undefined && this.#injections.names.needPrimary(on)
  }

  async #act(step: Step, since?: Since): Promise<unknown> {
    const t = this.#t
    const { fault, heal, wait, check, remember, compare, from, within, changed, expected } = step
    const question = step.manual ?? step.task
    if (fault !== undefined) return this.#injections.inject(step, fault)
    if (heal) return this.#injections.heal(heal)
    if (wait) return this.#wait(wait, step)
    if (question !== undefined) return t.ask(question, { expected, task: step.task !== undefined })
    if (this.#isRecovering && this.#runsOnPrimary(step)) await t.expectServed(t.cluster.nodes)
    const where = { ...(await this.#where(step, since)), ...(since && { since }) }
    const source = typeof check === 'string' ? this.#checks[this.#checkNamed(check)] : (check ?? step.do ?? from)
    // With `within`, the step may be waiting for fencing to power the node on.
    if (longForm(source ?? {}).command && (step.do || !within)) this.#injections.requireRunning(step.on ?? [])
    if (step.do)
      return t.run(step.do, { ...where, undo: this.#beside('undo', step), prove: this.#beside('prove', step), within })
    if (check)
      return t.check(typeof check === 'string' ? this.#checkNamed(check) : check, { ...where, within, for: step.for })
    if (remember !== undefined && from) {
      const variable = variableOf('VALUE', remember)
      const [isToken, isShown] = [this.#tokens.includes(variable), !this.#passedOn.has(variable)]
      return this.#values.set(remember, await t.read(from, { ...where, name: remember, within, isToken, isShown }))
    }
    const name = atKey('compare', () => oneOf('remembered value', compare ?? '', [...this.#values.keys()]))
    return t.compare(this.#values.get(name) as Remembered, { ...where, from, within, changed })
  }

  async #wait(wait: NonNullable<Step['wait']>, { on, as }: Step): Promise<void> {
    if (wait === 'healthy') return this.#expectHealthy()
    if (wait !== 'served') return this.#t.story.pause(titleOf({ wait }), wait)
    return this.#t.expectServed(on ? await this.#injections.nodesOf(on, as) : this.#injections.present)
  }

  async #expectHealthy(): Promise<void> {
    await this.#t.expectHealthy()
    await this.#t.expectServed(this.#t.cluster.nodes)
    this.#isSettled = !this.#injections.areOpen
  }

  #beside(key: 'undo' | 'prove', step: Step): string | StepSource | undefined {
    const { on, ...source } = longForm(step[key] ?? {}) as { on?: string }
    if (on === undefined) return step[key]
    const { names, findings } = this.#injections
    if (atKey(key, () => names.roleOf(on)) === 'primary') {
      // An undo may run after Haywire was killed, and then finds only the primary of the first service.
      const [first] = servicesIn(this.#t.cluster.target)
      if ([on, ...(step.on ?? [])].some(word => (names.serviceOf(word) ?? first?.name) !== first?.name))
        throw new PlanMistake(
          [key, 'on'],
          `can follow only the primary of ${first?.name}; leave it out, or name a machine`,
        )
      findings.needs.add('holder')
      return { ...source, on: 'primary' }
    }
    const [machine, other] = names.find(on) ?? []
    if (!machine || other) throw new PlanMistake([key, 'on'], 'must be `primary`, or the name of one machine')
    return { ...source, on: machine }
  }

  async #where({ on, as, compare }: Step, since?: Since): Promise<SourceOptions> {
    const { names, findings } = this.#injections
    const role = on?.length === 1 && as === undefined ? atKey('on', () => names.roleOf(on[0] ?? '')) : undefined
    // `t` resolves these roles at each poll, so a check follows a failover that is under way.
    const isFollowed = role === 'primary' || role === 'standbys' || role === 'all'
    if (since && !isFollowed && on?.some(word => names.roleOf(word)))
      throw new PlanMistake(['on'], 'name the nodes, or use one of: primary, standbys, all')
    if (isFollowed && role !== 'all') findings.needs.add('holder')
    const [first] = compare !== undefined && !on ? [] : servicesIn(this.#t.cluster.target)
    const service = on?.map(word => names.serviceOf(word)).find(Boolean) ?? first?.name
    return { on: isFollowed ? role : on && (await this.#injections.nodesOf(on, as)), nodes: names.single, service }
  }

  get #checks(): NonNullable<GenericTarget['checks']> {
    return (this.#t.cluster.target as GenericTarget).checks ?? {}
  }

  #checkNamed(typed: string): string {
    const known = Object.keys(this.#checks)
    const name = spelt(typed, known)
    if (name !== undefined) return name
    const advice = `${unknownName('check of the target', typed, known)} (for a command, write { command: … })`
    throw new PlanMistake(['check'], advice)
  }
}

/** Whether the plan has more to do before the cluster can be healthy, or waits for that itself. */
function recoversLater(following: Step[]): boolean {
  const [next] = following
  const { command, clientCommand } = longForm(next?.do ?? {})
  if ((next?.task ?? command ?? clientCommand) !== undefined) return true
  return following.find(({ fault, wait }) => fault !== undefined || wait === 'healthy')?.wait === 'healthy'
}
