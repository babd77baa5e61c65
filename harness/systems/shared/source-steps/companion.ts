// The `undo` or `prove` of a step: a source that runs where the action does, unless it has its own `on`.
import { goesToShell, saySource } from '../../../source.ts'
import { NotSent } from '../../../sources/encoding/not-sent.ts'
import { requireSendable } from '../../../sources/encoding/sendable.ts'
import type { Source } from '../../../sources/keys.ts'
import { filledIn, isOnEachNode, refersToPrimary, usesPrimary, type Place } from '../../../sources/placeholders.ts'
import { dataNodesOf } from '../../../target/target.ts'
import { machineNamed, sayOn } from './places.ts'
import type { StepReader } from './step-reader.ts'

/** A machine, or the role; absent if it runs where the change was made. */
export type OwnPlace = [string] | 'primary' | undefined

export class Companion {
  readonly reader: StepReader
  readonly on: OwnPlace
  /** its command goes to a console, which has no exit codes */
  readonly #isTyped: boolean

  /** Throws if it is unclear where it runs. */
  constructor(key: 'undo' | 'prove', reader: StepReader, on: OwnPlace, action: StepReader) {
    this.reader = reader
    this.on = on
    const { source, target } = reader
    const where = on ?? action.source.on
    if (isOnEachNode(source) && !where)
      throw new TypeError(`\`${key}\` needs its own \`on\`, because the step does not run on a node`)
    if (usesPrimary(source) && on !== 'primary' && !refersToPrimary(action.source))
      throw new TypeError(`\`${key}\` names the primary, but the step does not: add \`on: primary\` inside \`${key}\``)
    const nodes = Array.isArray(where) ? where.map(name => machineNamed(name, target)) : dataNodesOf(target.nodes)
    this.#isTyped = source.command !== undefined && !nodes.every(node => goesToShell(source, target, node))
  }

  get source(): Source {
    return this.reader.source
  }

  /** What a person would do in its place. */
  say(place: Place, masked = this.reader.forReports): string {
    const where = this.on ? sayOn(this.on) : isOnEachNode(this.source) && (place.node?.name ?? 'the same node')
    const known = this.on === 'primary' ? { node: place.node } : place
    return `${where ? `on ${where}: ` : ''}${sayAt(known, this.reader, masked)}`
  }

  /** Why it could not run as the undo of a change in this place, if so. */
  whyNoUndo(place: Place): string | undefined {
    const { reader, on } = this
    try {
      requireSendable(this.source, { variables: reader.variables }, this.#isTyped)
    } catch (error) {
      if (!(error instanceof NotSent)) throw error
      return `\`undo\` could not run: ${error.message}`
    }
    // Another node may be the primary by then.
    return reader.whyUntypableAt(
      'undo',
      place,
      on === 'primary' ? dataNodesOf(reader.target.nodes).map(({ name }) => name) : on,
    )
  }
}

/** A source with its placeholders filled in, and without secrets. */
export function sayAt(place: Place, { source, variables, forReports }: StepReader, masked = forReports): string {
  return masked(filledIn(saySource(source), { ...place, variables })).trim()
}
