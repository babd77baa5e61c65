// How a fault kind offers itself to test plans: its parameters, and how they make the fault.
import type { Fault } from './fault.ts'
import type { Need } from './target/needs.ts'
import { milliseconds, type Duration } from './time/duration.ts'

export interface FaultAsStep<Given = Record<string, unknown>> {
  /** a second name, such as `stop` for the graceful stop of one node */
  alias?: string
  /** the keys of the step's `with` */
  parameters?: { [Name in keyof Given]: Parameter<Given[Name]> }
  /** The fault on one node. Throws if the parameters do not go together. */
  make(node: Machine, given: Given, situation: Situation): Fault | Fault[]
  /** What the target must have besides the kind's own `needs`. */
  needs?(given: Given): Need[]
  /** `group`: it is made once for all nodes of the step. `nothing`: it hits no node, so the step has no `on` */
  hits?: 'group' | 'nothing'
  /** it asks the cluster to move the primary role away from its node */
  handsOver?: true
  /** it stops the whole cluster, on whichever node it is injected */
  stopsService?: true
  /** it deletes data, so a real cluster requires `--destroy` */
  destroys?: true
}

type Machine = { name: string }

interface Situation {
  /** the faults of a scenario's `t` that depend on the target file */
  t: {
    stopNode(node: Machine): Fault
    wipeNode(node: Machine): Fault
    killService(node: Machine, service: string, options: { mayStayDown: boolean }): Fault
    partitionAtPeers(node: Machine): Fault
    partitionFromPeers(nodes: Machine | readonly Machine[]): Fault[]
  }
  /** all nodes that the step names */
  group: readonly Machine[]
  /** whether the node is known not to be the primary */
  isStandby: boolean
}

export interface Parameter<Value = unknown> {
  /** what it takes, for the manual and for messages */
  shown: string
  isOptional?: true
  isList?: true
  /** the default, as a plan would write it */
  usual?: string
  /** Throws an error that says what is expected. */
  read(written: string[], names: Names): Value
}

/** Resolves the names in a test plan. Each method throws an error that suggests what was meant. */
export interface Names {
  nodes(typed: string[]): Machine[]
  network(typed: string): string
  service(typed: string): string
  oneOf<Word extends string>(typed: string, words: readonly Word[]): Word
}

/** Infers the type of `given` from the parameters. */
export function faultStep<Given>(step: FaultAsStep<Given>): FaultAsStep {
  return step as FaultAsStep
}

const nodes: Parameter<Machine[]> = { shown: 'nodes', isList: true, read: (typed, names) => names.nodes(typed) }

/** The kinds of parameter. */
export const takes = {
  text: single('text', typed => typed),
  number: single('number', numberOf),
  percent: single('percent', typed => {
    const percent = numberOf(typed.replace(/ ?%$/, ''))
    if (percent <= 0 || percent > 100) throw new RangeError('must be above 0 and at most 100')
    return percent
  }),
  duration: single('duration', (typed): Duration => `${milliseconds(typed) / 1000}s`),
  milliseconds: single('duration', milliseconds),
  network: single('network', (typed, names) => names.network(typed)),
  service: single('service of the target', (typed, names) => names.service(typed)),
  nodes,
  node: single('node', (typed, names) => {
    const [node, ...more] = names.nodes([typed])
    if (!node || more.length > 0) throw new RangeError('must be one node')
    return node
  }),
  oneOf: <const Word extends string>(...words: Word[]): Parameter<Word> =>
    single(words.join(' / '), (typed, names) => names.oneOf(typed, words)),
  listOf: <Value>(item: Parameter<Value>): Parameter<Value[]> => ({
    shown: `${item.shown}s`,
    isList: true,
    read: (written, names) => written.map(typed => item.read([typed], names)),
  }),
}

export function optional<Value>(parameter: Parameter<Value>): Parameter<Value | undefined> {
  return { ...parameter, isOptional: true }
}

/** A parameter with one value. */
export function single<Value>(shown: string, read: (typed: string, names: Names) => Value): Parameter<Value> {
  return { shown, read: ([typed = ''], names) => read(typed, names) }
}

/** A time such as `10min` or `-10min`, by which a clock is set ahead or behind. */
export const clockShift = single('duration, negative for behind', (typed, names) => {
  const length = takes.duration.read([typed.replace(/^[+-]/, '')], names)
  return typed.startsWith('-') ? { behind: length } : { ahead: length }
})

function numberOf(typed: string): number {
  if (!/^-?\d+(?:\.\d+)?$/.test(typed)) throw new RangeError('must be a number')
  return Number(typed)
}
