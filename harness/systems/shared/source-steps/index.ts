// `t.run()`, `t.check()`, `t.read()` and `t.compare()`, on any system.
import { scenarioSteps } from '../../../checks/status/scenario-steps.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import {
  runAction,
  type Remembered,
  type Since,
  type SourceOptions,
  type SourceSteps,
  type StepCluster,
  type StepSource,
} from '../../../scenario/source-steps.ts'
import type { Expectation, Story } from '../../../scenario/steps/story.ts'
import { saySource, timeoutOf } from '../../../source.ts'
import { addressOf, dataNodesOf } from '../../../target/target.ts'
import { secretVariable } from '../../../text/secrets-in-text.ts'
import { eventually } from '../../../time/eventually.ts'
import type { AfterChange } from '../../contract/observer.ts'
import type { WebUi } from '../../contract/web-ui.ts'
import { confirmed } from '../../../sources/confirmed.ts'
import { originOf, originVariableOf, type Origin } from '../../../sources/encoding/origin.ts'
import { tokensIn } from '../../../sources/encoding/request.ts'
import { quotedLines } from '../../../sources/judged-lines.ts'
import { Members } from '../../../sources/members.ts'
import { readLimitS } from '../../../sources/output.ts'
import { filledIn, isOnEachNode, refersToPrimary, type Place } from '../../../sources/placeholders.ts'
import { machineNamed, parseOn, sayOn, type On } from './places.ts'
import { PassedOn, shortestMasked } from './passed-on.ts'
import { StepReader } from './step-reader.ts'
import {
  checkNamed,
  parseStepSource,
  requireVerifiable,
  withServerAndLogin,
  type ParsedSource,
  type Use,
} from './step-source.ts'
import { comparedWith, withValue, type Value } from '../../../sources/values.ts'
import { type Reach, noPrimary, placesOf } from '../../../sources/where.ts'
import { expectationOf } from '../../../sources/conditions.ts'
import type { Fault } from '../../../fault.ts'
import { milliseconds, type Duration } from '../../../time/duration.ts'
import { Stopwatch, type Look, type Timeline } from './stopwatch.ts'
import { Action, beforeAction } from './action.ts'
import { Companion, type OwnPlace } from './companion.ts'
import { usualLag } from './proof.ts'

/** What a run gives these steps. A dry run has none of the optional parts. */
export interface StepParts {
  story: Story
  unique: string
  ui(): WebUi | undefined
  /** why the target cannot tell its primary, if so */
  noPrimary: string | undefined
  reach?(): Reach
  beforeChange?(nodes: string[]): Promise<AfterChange>
  /** The scenario does not end before this action has. */
  acting?(action: Promise<unknown>): void
  /** Journals the change, and makes it. `needsUndo` is asked afterwards. */
  journalled?(change: Fault, needsUndo: () => boolean): Promise<void>
  /** Has it redacted from the run's folder, where an earlier step may have shown it. */
  learnSecret?(value: string): void
  timeline?: Timeline
}

/** A busy node may report its role late. */
const primaryWithin = '30s'

/** Its public members are own properties that need no `this`, so that they can be spread into `t`. */
export class Steps implements SourceSteps {
  readonly unique: string
  readonly #driver: StepCluster
  readonly #parts: StepParts
  readonly #variables: Record<string, string>
  /** by the variable of each remembered value */
  readonly #origins: Record<string, Origin> = {}
  readonly #secrets = new Set<string>()
  readonly #passedOn: PassedOn
  readonly #members: Members
  readonly #remembered = new Map<Remembered, { reader: StepReader; value: Value | undefined; isToken: boolean }>()

  constructor(driver: StepCluster, parts: StepParts) {
    this.#driver = driver
    this.#parts = parts
    this.#members = new Members(driver.cluster.target.nodes)
    this.#passedOn = new PassedOn(driver.cluster.target.nodes)
    this.unique = parts.unique
    this.#variables = { HAYWIRE_UNIQUE: parts.unique }
  }

  readonly run: SourceSteps['run'] = async (written, options = {}) => {
    requireOptions('run', options, ['undo', 'prove', 'within'])
    const { story, beforeChange, acting } = this.#parts
    const action = this.#actionOf(written, options)
    const places: Place[] = story.dryRun ? [{}] : await this.#placesOfAction(action)
    await this.#requireNotThere(action, places)
    const { intact, impaired } = this.#reach()
    const afterChange = await beforeChange?.([...intact, ...impaired].map(nameOf))
    const outputs: string[] = []
    try {
      for (const place of places) {
        const acted = this.#act(action, place, options)
        acting?.(acted)
        outputs.push(await acted)
      }
    } finally {
      // A command that fails may have changed something too.
      if (!story.signal.aborted) await afterChange?.()
    }
    return outputs.join('\n')
  }

  readonly check: SourceSteps['check'] = async (written, options = {}) => {
    requireOptions('check', options, ['within', 'for', 'since'])
    const { within, for: length } = options
    const reader = this.#reader('check', written, options, 'all')
    const what =
      typeof written === 'string'
        ? message('step.named-check', 'check {name}', { name: written })
        : this.#called(reader)
    const title = options.title ?? titleOn(what, reader.source.on, reader.service)
    const look = this.#withMembers(reader, sinceIn(options))
    if (sinceIn(options)) return this.#time(title, reader, options, { look })
    if (within !== undefined)
      await this.#expect(title, reader, { within, look: reader.source.page ? look : confirmed(look) })
    if (length !== undefined) await this.#expect(title, reader, { for: length, look })
    else if (within === undefined) await this.#expect(title, reader, { look })
  }

  readonly read: SourceSteps['read'] = async (written, options = {}) => {
    requireOptions('read', options, ['name', 'within', 'isToken', 'isShown'])
    const { name = String(this.#remembered.size + 1), within, isShown } = options
    const variable = variableOf('VALUE', name)
    const isToken = options.isToken || secretVariable.test(variable)
    const reader = this.#reader('read', confidentialIf(isToken, written), options, 'primary')
    const what = message('step.remember', 'remember {name}', { name })
    let value: Value | undefined
    let output = ''
    await this.#expect(options.title ?? titleOn(what, reader.source.on, reader.service), reader, {
      expected: message('reason.a-value', 'a value to compare later'),
      acts: true,
      ...(within !== undefined && { within }),
      look: signal =>
        reader.look(signal, answers => {
          const valued = answers.map(one => withValue(one, reader, null))
          const first = valued.find(({ found }) => found)
          value = first?.found
          output = first?.output.text ?? ''
          const agreed = valued.map(one => comparedWith(one, value, { called: first?.where ?? '' }))
          return isShown ? agreed : agreed.map(one => this.#passedOn.withheld(one))
        }),
    })
    if (!value && !this.#parts.story.dryRun) throw new Error(`${name} could not be read, and later steps need it`)
    const remembered = { name, text: value?.text ?? `$${variable}` }
    if (value && isToken) this.#learnToken(value.text)
    else if (value && value.text !== value.lines.join('\n')) this.#secrets.add(value.text)
    if (value && !isShown) this.#passedOn.remember(variable, value.text)
    this.#variables[variable] = remembered.text
    this.#origins[variable] = originOf(remembered.text, output, reader.source, reader.target.nodes)
    this.#remembered.set(remembered, { reader, value, isToken })
    return remembered
  }

  readonly compare: SourceSteps['compare'] = async (remembered, options = {}) => {
    requireOptions('compare', options, ['from', 'within', 'changed', 'since'])
    const earlier = this.#remembered.get(remembered)
    if (!earlier) throw new TypeError('t.compare() takes what `await t.read()` has returned')
    this.#passedOn.compare(variableOf('VALUE', remembered.name))
    const { from, within, changed, service = earlier.reader.service } = options
    const { on = 'primary', ...source } = earlier.reader.source
    const reader =
      from === undefined
        ? this.#placed('read', source, earlier.reader.variables, { ...options, service, usual: on })
        : this.#reader('read', confidentialIf(earlier.isToken, from), { ...options, service }, on)
    if (Boolean(reader.source.confidential) !== Boolean(source.confidential))
      throw new TypeError('`confidential` must be the same in both sources of a comparison')
    const value = earlier.value ? quotedLines(earlier.value.lines) : remembered.text
    const what = message('step.compare', 'compare {name}', { name: remembered.name })
    const title = options.title ?? titleOn(what, reader.source.on, reader.service)
    // The remembered value may be a secret by now. Equal lines must still be masked alike.
    const asBefore = { source: reader.source, redacted: earlier.reader.redacted }
    const comparison = {
      expected: changed
        ? message('reason.other-value', 'a value other than {value}', { value })
        : message('reason.same-value', 'the same as before: {value}', { value }),
      look: (signal: AbortSignal) =>
        reader.look(signal, answers =>
          answers.map(one =>
            comparedWith(withValue(one, asBefore, false), earlier.value, { called: 'the remembered value', changed }),
          ),
        ),
    }
    if (sinceIn(options)) return this.#time(title, reader, options, comparison)
    await this.#expect(title, reader, { ...comparison, ...(within !== undefined && { within }) })
  }

  /** While a fault is active, members may be missing. A check that is timed from the heal waits for them. */
  #withMembers(reader: StepReader, since: Since | undefined): (signal: AbortSignal) => ReturnType<StepReader['look']> {
    const healing = since?.action === 'heal' ? since.nodes : []
    return signal => {
      const { begun = 0, activeOn = [] } = this.#reach().faults ?? {}
      return reader.look(signal, answers => {
        const isSteady = since?.action !== 'fault' && begun === (this.#reach().faults?.begun ?? 0)
        if (!isSteady || !activeOn.every(node => healing.includes(node))) return answers
        if (activeOn.length === 0) this.#members.remember(reader.source, answers, begun)
        return this.#members.required(reader.source, answers, begun)
      })
    }
  }

  #actionOf(written: string | StepSource, options: RunOptions): Action {
    const { undo, prove, within } = options
    if (within !== undefined && prove === undefined)
      throw new TypeError(
        '`within` is the time that `prove` may lag, and the step has none. For the action, set `timeout`',
      )
    const reader = this.#reader('run', written, options, 'primary', prove !== undefined)
    return new Action(reader, {
      undo: undo === undefined ? undefined : this.#companion('undo', undo, reader, options),
      prove: prove === undefined ? undefined : this.#companion('prove', prove, reader, options),
      lagMs: milliseconds(within ?? usualLag),
    })
  }

  #companion(
    key: 'undo' | 'prove',
    written: string | StepSource,
    action: StepReader,
    { nodes }: SourceOptions,
  ): Companion {
    const { on, ...keys } = (typeof written === 'string' ? { command: written } : written) as { on?: NodeLike }
    const use = key === 'undo' ? 'run' : 'check'
    const { source, variables } = this.#parsed(use, keys, nodes)
    const isRole = on === 'primary'
    if (isRole && this.#parts.noPrimary !== undefined)
      throw new TypeError(`\`${key}\` needs the primary, but ${this.#parts.noPrimary}`)
    const machine = on === undefined || isRole ? undefined : machineNamed(nameOf(on), action.target)
    const own: OwnPlace = isRole ? on : machine && [machine.name]
    if (use === 'check') requireVerifiable(use, { ...source, on: own ?? action.source.on }, action.target)
    return new Companion(key, this.#readerOf(use, source, variables, action), own, action)
  }

  async #placesOfAction({ reader, prove }: Action): Promise<Place[]> {
    const places = await this.#placesOf(reader)
    if (prove?.on !== 'primary' || refersToPrimary(reader.source)) return places
    const [{ primary } = {}] = await this.#placesOf(
      this.#readerOf('check', { ...prove.source, on: 'primary' }, {}, reader),
    )
    return places.map(place => ({ ...place, primary }))
  }

  async #requireNotThere(action: Action, places: Place[]): Promise<void> {
    const { prove } = action
    const { story } = this.#parts
    if (!prove) return
    const look = (signal: AbortSignal): ReturnType<Action['lookBefore']> => action.lookBefore(prove, places, signal)
    await story.expect(beforeAction.title, {
      check: scenarioSteps.name,
      expected: beforeAction.expected,
      acts: true,
      look,
    })
    story.wouldRun(prove.say({}), { timeout: limitOf(prove.source, readLimitS * 1000) })
    // The assertion does not stop the step if its check is left out.
    if (!story.dryRun && !action.mayBegin(places)) throw new Error('nothing was done, because `prove` did not say no')
  }

  async #act(action: Action, place: Place, options: RunOptions): Promise<string> {
    const { story, journalled } = this.#parts
    const { reader, undo, prove } = action
    const on = place.node ? [place.node.name] : reader.source.on
    const attempt = action.attemptAt(place)
    const act = (): Promise<void> =>
      this.#expect(options.title ?? titleOn(this.#called(reader), on, reader.service), reader, {
        ...(prove && { expected: expectedOf(prove.reader) }),
        acts: true,
        action: { name: runAction, on: String(on ?? '') },
        recorded: { change: attempt.change },
        allowedMs: allowedMsOf(reader, options),
        look: () => action.take(place, attempt),
      })
    story.signal.throwIfAborted()
    if (!undo || story.dryRun) return act().then(() => attempt.output)
    if (!journalled) throw new TypeError('`undo` works only in a scenario that Haywire runs')
    let acted: Promise<void> | undefined
    const underLease = async (lease: string): Promise<void> => {
      attempt.change.lease = lease
      await Promise.allSettled([(acted = act())])
    }
    await journalled(
      action.changeAt(undo, place, { act: underLease, secrets: [...this.#secrets] }),
      () => !attempt.change.untouched,
    )
    await acted
    return attempt.output
  }

  /** Starts to read now, and leaves the assertion to the step's turn. */
  #time(
    title: string,
    reader: StepReader,
    options: Pick<Expectation<unknown>, 'within' | 'for'>,
    { look, expected = expectationOf(reader.source) }: { look: Look; expected?: string },
  ): void {
    const { within, for: length } = options
    const { story, timeline } = this.#parts
    const since = sinceIn(options)
    if (!within || !since?.defer) throw new TypeError('`since` works only in a test plan, and needs `within`')
    const watch = timeline && new Stopwatch(look, milliseconds(within), since, timeline)
    const shown = reader.redacted(filledIn(expected, { variables: reader.variables }))
    // Neither Ctrl-C nor an earlier step without a result may hide a limit that has already been missed.
    const abandon = (): void => {
      const observed = watch?.missed()
      if (watch && observed !== undefined)
        story.recordFailure({ title, expected: shown, observed, timing: watch.timing })
    }
    since.defer(async () => {
      await this.#expect<unknown>(
        title,
        reader,
        watch
          ? { expected: shown, recorded: { timing: watch.timing }, look: signal => watch.result(signal) }
          : { expected: `${shown}, counted from the ${since.action} in step ${since.step}`, within, look },
      )
      if (length !== undefined) await this.#expect(title, reader, { for: length, look })
    }, abandon)
  }

  #reader(use: Use, written: string | StepSource, options: SourceOptions, usual: On, hasProof = false): StepReader {
    const { source, variables } = this.#parsed(use, written, options.nodes)
    return this.#placed(use, source, variables, { ...options, usual, hasProof })
  }

  #parsed(
    use: Use,
    written: string | StepSource,
    nodes: SourceOptions['nodes'] = {},
  ): Pick<StepReader, 'source' | 'variables'> {
    const { target } = this.#driver.cluster
    const known = { ...this.#variables }
    for (const [name, node] of Object.entries(nodes)) {
      const machine = machineNamed(nameOf(node), target)
      known[variableOf('NODE', name)] = machine.name
      if (Object.keys(machine.addresses).length > 0) known[variableOf('ADDRESS', name)] = addressOf(machine)
    }
    const source =
      use === 'check' && typeof written === 'string'
        ? checkNamed(written, target)
        : parseStepSource(use, written, Object.keys(known))
    for (const name of this.#parts.story.dryRun ? [] : tokensIn(source)) this.#learnToken(known[name] ?? '')
    this.#passedOn.use(source)
    // A value may be long or secret, so it goes only to a source that names it.
    const used = Object.entries(known).filter(
      ([name]) => !name.startsWith('HAYWIRE_VALUE_') || JSON.stringify(source).includes(name),
    )
    const origins = used.flatMap(([name]) => {
      const origin = this.#origins[name] ?? {}
      return Object.keys(origin).length > 0 ? [[originVariableOf(name), JSON.stringify(origin)] as const] : []
    })
    const extract = source.extract && filledIn(source.extract, { variables: known }, RegExp.escape)
    return {
      source: withServerAndLogin({ ...source, ...(extract && { extract }) }, target, this.#parts.ui()),
      variables: Object.fromEntries([...used, ...origins]),
    }
  }

  #learnToken(text: string): void {
    const token = text.trim()
    if (token.length < shortestMasked) return
    this.#secrets.add(text).add(token)
    this.#parts.learnSecret?.(token)
  }

  #placed(
    use: Use,
    source: ParsedSource,
    variables: Record<string, string>,
    {
      on = source.on,
      usual,
      since,
      hasProof,
      service,
    }: Pick<SourceOptions, 'on' | 'service'> & { usual: On; since?: Since; hasProof?: boolean },
  ): StepReader {
    const driver = this.#driver
    if (on !== undefined && !isOnEachNode(source))
      throw new TypeError(
        '`on` does not apply, because this is read only once: use NODE as the host, or $HAYWIRE_ADDRESS',
      )
    const placed = isOnEachNode(source) ? { ...source, on: parseOn(on ?? usual, driver.cluster.target) } : source
    if (refersToPrimary(placed) && this.#parts.noPrimary !== undefined)
      throw new TypeError(`the step needs the primary, but ${this.#parts.noPrimary}. Name a node with \`on\``)
    if (!hasProof) requireVerifiable(use, placed, driver.cluster.target)
    return this.#readerOf(use, placed, variables, { service, returning: since?.action === 'heal' ? since.nodes : [] })
  }

  /** The `returning` nodes are read although their heal is still under way. */
  #readerOf(
    use: Use,
    source: ParsedSource,
    variables: Record<string, string>,
    { service, returning = [] }: Pick<SourceOptions, 'service'> & { returning?: string[] },
  ): StepReader {
    const driver = this.#driver
    const reach = (): Reach => {
      const { intact, impaired, sidelined = [] } = this.#reach()
      const present = [...intact, ...impaired].map(nameOf)
      const back = driver.cluster.target.nodes.filter(({ name }) => returning.includes(name) && !present.includes(name))
      return {
        intact,
        impaired: [...impaired, ...back],
        sidelined: sidelined.filter(name => !returning.includes(name)),
      }
    }
    return new StepReader(use, source, {
      driver,
      variables,
      secrets: [...this.#secrets],
      hidden: this.#passedOn.hidden,
      reach,
      service,
    })
  }

  /** A dry run shows the source on a line of its own. */
  #called({ source }: StepReader): string {
    if (!this.#parts.story.dryRun) return saySource(source)
    return source.page ? 'the page' : source.url ? 'the response' : 'the result'
  }

  #reach(): Reach {
    return this.#parts.reach?.() ?? { intact: this.#driver.cluster.target.nodes, impaired: [] }
  }

  /** Only this search is repeated, and never the action. */
  async #placesOf(reader: StepReader): Promise<Place[]> {
    const { value = [] } = await eventually(
      'the node for the command is known',
      async signal => {
        const places = await reader.places(signal)
        return { value: places, satisfied: places !== undefined, observed: places ? 'it is' : noPrimary }
      },
      { within: primaryWithin, every: '500ms', signal: this.#parts.story.signal },
    )
    return value
  }

  async #expect<T>(
    title: string,
    reader: StepReader,
    own: Partial<Expectation<T>> & Pick<Expectation<T>, 'look'>,
  ): Promise<void> {
    const { story } = this.#parts
    const { source, variables, forReports } = reader
    await story.expect(forReports(filledIn(title, { variables })), {
      check: scenarioSteps.name,
      expected: expectedOf(reader),
      every: '1s',
      ...own,
    })
    const preposition = source.command === undefined ? 'for' : 'on'
    const where = source.on
      ? `${preposition} ${sayOn(source.on, reader.service)}${source.clientCommand ? ',' : ':'} `
      : ''
    const { undo, proof } = own.recorded?.change ?? {}
    story.wouldRun(where + saySource(source), {
      ...(!own.within && { timeout: limitOf(source, own.action ? actionLimitMs : readLimitS * 1000) }),
      ...(proof !== undefined && { proof }),
      ...(undo !== undefined && { undo: `Haywire runs at the end, ${undo}` }),
    })
  }
}

type RunOptions = NonNullable<Parameters<SourceSteps['run']>[1]>

function expectedOf({ source, variables, redacted }: StepReader): string {
  return redacted(filledIn(expectationOf(source), { variables }))
}

function limitOf(source: ParsedSource, usualMs: number): Duration {
  return `${(timeoutOf(source) ?? usualMs) / 1000}s`
}

/** The time that the stated limits give an action and its undo, which run on one node after the other. */
function allowedMsOf({ source, target: { nodes } }: StepReader, { undo, within = '0s' }: RunOptions): number {
  const onOneNode = (timeoutOf(source) ?? 0) + (timeoutOf(undo) ?? 0) + milliseconds(within) * (undo ? 2 : 1)
  return placesOf(source, nodes, dataNodesOf(nodes)[0]).length * onOneNode
}

function confidentialIf(isToken: boolean, written: string | StepSource): string | StepSource {
  return isToken ? { ...(typeof written === 'string' ? { command: written } : written), confidential: true } : written
}

function sinceIn(options: object): Since | undefined {
  return (options as { since?: Since }).since
}

function titleOn(what: string, on: On | undefined, service: string | undefined): string {
  return on
    ? message('step.on-nodes', '{step} on {nodes}', { step: nested(what), nodes: nested(sayOn(on, service)) })
    : what
}

export function variableOf(kind: string, name: string): string {
  return `HAYWIRE_${kind}_${name.toUpperCase().replaceAll(/\W/g, '_')}`
}

/** A misspelt `for` would silently weaken the step. */
function requireOptions(call: string, options: object, own: string[]): void {
  const known = ['on', 'title', 'nodes', ...own]
  const [wrong] =
    Object.entries(options).find(([key, value]) => value !== undefined && ![...known, 'service'].includes(key)) ?? []
  if (wrong !== undefined) throw new TypeError(`t.${call}() has no option \`${wrong}\`. Use: ${known.join(', ')}`)
}
