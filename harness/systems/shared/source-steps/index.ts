// `t.run()`, `t.check()`, `t.read()` and `t.compare()`, on any system.
import { scenarioSteps } from '../../../checks/status/scenario-steps.ts'
import { nameOf } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import {
  runAction,
  type Remembered,
  type SourceOptions,
  type SourceSteps,
  type StepCluster,
  type StepSource,
} from '../../../scenario/source-steps.ts'
import type { Expectation, Story } from '../../../scenario/steps/story.ts'
import { saySource, timeoutOf } from '../../../source.ts'
import { addressOf } from '../../../target/target.ts'
import { eventually } from '../../../time/eventually.ts'
import type { AfterChange } from '../../contract/observer.ts'
import type { WebUi } from '../../contract/web-ui.ts'
import { confirmed } from '../../../sources/confirmed.ts'
import { quotedLines } from '../../../sources/judged-lines.ts'
import { readLimitS } from '../../../sources/output.ts'
import { filledIn, isOnEachNode, refersToPrimary, type Place } from '../../../sources/placeholders.ts'
import { machineNamed, parseOn, sayOn, type On } from './places.ts'
import { StepReader } from './step-reader.ts'
import {
  checkNamed,
  completed,
  parseStepSource,
  requireVerifiable,
  type ParsedSource,
  type Use,
} from './step-source.ts'
import { comparedWith, withValue, type Value } from '../../../sources/values.ts'
import { type Reach, noPrimary } from '../../../sources/where.ts'
import { expectationOf } from '../../../sources/conditions.ts'

/** What a run gives these steps. A dry run has no `reach` and no `beforeChange`. */
export interface StepParts {
  story: Story
  unique: string
  ui(): WebUi | undefined
  /** why the target cannot tell its primary, if so */
  noPrimary: string | undefined
  reach?(): Reach
  beforeChange?(nodes: string[]): Promise<AfterChange>
}

/** A busy node may report its role late. */
const primaryWithin = '30s'

/** Its public members are own properties that need no `this`, so that they can be spread into `t`. */
export class Steps implements SourceSteps {
  readonly unique: string
  readonly #driver: StepCluster
  readonly #parts: StepParts
  readonly #variables: Record<string, string>
  readonly #secrets: string[] = []
  readonly #remembered = new Map<Remembered, { reader: StepReader; value: Value | undefined }>()

  constructor(driver: StepCluster, parts: StepParts) {
    this.#driver = driver
    this.#parts = parts
    this.unique = parts.unique
    this.#variables = { HAYWIRE_UNIQUE: parts.unique }
  }

  readonly run: SourceSteps['run'] = async (written, options = {}) => {
    requireOptions('run', options, [])
    const { story, beforeChange } = this.#parts
    const reader = this.#reader('run', written, options, 'primary')
    const places: Place[] = story.dryRun ? [{}] : await this.#placesOf(reader)
    const { intact, impaired } = this.#reach()
    const afterChange = await beforeChange?.([...intact, ...impaired].map(nameOf))
    const outputs: string[] = []
    try {
      for (const place of places) {
        const on = place.node ? [place.node.name] : reader.source.on
        await this.#expect(options.title ?? titleOn(this.#called(reader), on), reader, {
          acts: true,
          action: { name: runAction, on: String(on ?? '') },
          async look(signal) {
            const answer = await reader.read(place, signal)
            outputs.push(answer.value)
            return reader.concluded([answer])
          },
        })
      }
    } finally {
      // A command that fails may have changed something too.
      if (!story.signal.aborted) await afterChange?.()
    }
    return outputs.join('\n')
  }

  readonly check: SourceSteps['check'] = async (written, options = {}) => {
    requireOptions('check', options, ['within', 'for'])
    const { within, for: length } = options
    const reader = this.#reader('check', written, options, 'all')
    const what =
      typeof written === 'string'
        ? message('step.named-check', 'check {name}', { name: written })
        : this.#called(reader)
    const title = options.title ?? titleOn(what, reader.source.on)
    const look = (signal: AbortSignal): ReturnType<StepReader['look']> => reader.look(signal)
    if (within !== undefined)
      await this.#expect(title, reader, { within, look: reader.source.page ? look : confirmed(look) })
    if (length !== undefined) await this.#expect(title, reader, { for: length, look })
    else if (within === undefined) await this.#expect(title, reader, { look })
  }

  readonly read: SourceSteps['read'] = async (written, options = {}) => {
    requireOptions('read', options, ['name', 'within'])
    const { name = String(this.#remembered.size + 1), within } = options
    const reader = this.#reader('read', written, options, 'primary')
    const what = message('step.remember', 'remember {name}', { name })
    let value: Value | undefined
    await this.#expect(options.title ?? titleOn(what, reader.source.on), reader, {
      expected: message('reason.a-value', 'a value to compare later'),
      acts: true,
      ...(within !== undefined && { within }),
      look: signal =>
        reader.look(signal, answers => {
          const valued = answers.map(one => withValue(one, reader, null))
          const first = valued.find(({ found }) => found)
          value = first?.found
          return valued.map(one => comparedWith(one, value, { called: first?.where ?? '' }))
        }),
    })
    const variable = variableOf('VALUE', name)
    if (!value && !this.#parts.story.dryRun) throw new Error(`${name} could not be read, and later steps need it`)
    const remembered = { name, text: value?.text ?? `$${variable}` }
    if (value && value.text !== value.lines.join('\n')) this.#secrets.push(value.text)
    this.#variables[variable] = remembered.text
    this.#remembered.set(remembered, { reader, value })
    return remembered
  }

  readonly compare: SourceSteps['compare'] = async (remembered, options = {}) => {
    requireOptions('compare', options, ['from', 'within', 'changed'])
    const earlier = this.#remembered.get(remembered)
    if (!earlier) throw new TypeError('t.compare() takes what `await t.read()` has returned')
    const { from, within, changed } = options
    const { on = 'primary', ...source } = earlier.reader.source
    const reader =
      from === undefined
        ? this.#placed('read', source, earlier.reader.variables, { on: options.on, usual: on })
        : this.#reader('read', from, options, on)
    if (Boolean(reader.source.confidential) !== Boolean(source.confidential))
      throw new TypeError('`confidential` must be the same in both sources of a comparison')
    const value = earlier.value ? quotedLines(earlier.value.lines) : remembered.text
    const what = message('step.compare', 'compare {name}', { name: remembered.name })
    await this.#expect(options.title ?? titleOn(what, reader.source.on), reader, {
      expected: changed
        ? message('reason.other-value', 'a value other than {value}', { value })
        : message('reason.same-value', 'the same as before: {value}', { value }),
      ...(within !== undefined && { within }),
      look: signal =>
        reader.look(signal, answers =>
          answers.map(one =>
            comparedWith(withValue(one, reader, false), earlier.value, { called: 'the remembered value', changed }),
          ),
        ),
    })
  }

  #reader(use: Use, written: string | StepSource, { on, nodes = {} }: SourceOptions, usual: On): StepReader {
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
    // A value may be long or secret, so it goes only to a source that names it.
    const used = Object.entries(known).filter(
      ([name]) => !name.startsWith('HAYWIRE_VALUE_') || JSON.stringify(source).includes(name),
    )
    const extract = source.extract && filledIn(source.extract, { variables: known }, RegExp.escape)
    return this.#placed(
      use,
      completed({ ...source, ...(extract && { extract }) }, target, this.#parts.ui()),
      Object.fromEntries(used),
      { on, usual },
    )
  }

  #placed(
    use: Use,
    source: ParsedSource,
    variables: Record<string, string>,
    { on = source.on, usual }: Pick<SourceOptions, 'on'> & { usual: On },
  ): StepReader {
    const driver = this.#driver
    if (on !== undefined && !isOnEachNode(source))
      throw new TypeError(
        '`on` does not apply, because this is read only once: use NODE as the host, or $HAYWIRE_ADDRESS',
      )
    const placed = isOnEachNode(source) ? { ...source, on: parseOn(on ?? usual, driver.cluster.target) } : source
    if (refersToPrimary(placed) && this.#parts.noPrimary !== undefined)
      throw new TypeError(`the step needs the primary, but ${this.#parts.noPrimary}. Name a node with \`on\``)
    requireVerifiable(use, placed, driver.cluster.target)
    return new StepReader(use, placed, { driver, variables, secrets: this.#secrets, reach: () => this.#reach() })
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
    { source, variables, redacted }: StepReader,
    own: Partial<Expectation<T>> & Pick<Expectation<T>, 'look'>,
  ): Promise<void> {
    const { story } = this.#parts
    const shown = (text: string): string => redacted(filledIn(text, { variables }))
    await story.expect(shown(title), {
      check: scenarioSteps.name,
      expected: shown(expectationOf(source)),
      every: '1s',
      ...own,
    })
    const limitMs = timeoutOf(source) ?? (own.action ? actionLimitMs : readLimitS * 1000)
    const preposition = source.command === undefined ? 'for' : 'on'
    const where = source.on ? `${preposition} ${sayOn(source.on)}${source.clientCommand ? ',' : ':'} ` : ''
    story.wouldRun(where + saySource(source), own.within ? {} : { timeout: `${limitMs / 1000}s` })
  }
}

function titleOn(what: string, on: On | undefined): string {
  return on ? message('step.on-nodes', '{step} on {nodes}', { step: nested(what), nodes: nested(sayOn(on)) }) : what
}

export function variableOf(kind: string, name: string): string {
  return `HAYWIRE_${kind}_${name.toUpperCase().replaceAll(/\W/g, '_')}`
}

/** A misspelt `for` would silently weaken the step. */
function requireOptions(call: string, options: object, own: string[]): void {
  const known = ['on', 'title', 'nodes', ...own]
  const [wrong] = Object.entries(options).find(([key, value]) => value !== undefined && !known.includes(key)) ?? []
  if (wrong !== undefined) throw new TypeError(`t.${call}() has no option \`${wrong}\`. Use: ${known.join(', ')}`)
}
