// Checks the `undo` of a step before the step acts, and makes the lease that carries it.
import type { Fault } from '../../../fault.ts'
import { stepChange } from '../../../leases/journal.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import { goesToShell, saySource, timeoutOf } from '../../../source.ts'
import { filledIn, isOnEachNode, refersToPrimary, usesPrimary, type Place } from '../../../sources/placeholders.ts'
import { folderOf } from '../../../sources/read-command.ts'
import { dataNodesOf } from '../../../target/target.ts'
import { alreadyExists, creation, existed, noChange } from '../../../text/word-lists.ts'
import { machineNamed, sayOn } from './places.ts'
import type { StepChange } from './step-change.ts'
import type { Answer } from '../../../sources/note.ts'
import type { StepReader } from './step-reader.ts'
import { printedIn } from '../../../sources/conditions.ts'
import type { Source } from '../../../sources/keys.ts'

export class Undo {
  readonly #action: StepReader
  readonly #undo: StepReader
  readonly #on: StepChange['on']

  /** Throws if it is unclear where the undo runs, or if nothing would show that it has worked. */
  constructor(action: StepReader, undo: StepReader, on: StepChange['on']) {
    this.#action = action
    this.#undo = undo
    this.#on = on
    const { source, target } = undo
    const where = on ?? action.source.on
    if (isOnEachNode(source) && !where)
      throw new TypeError('`undo` needs its own `on`, because the step does not run on a node')
    if (usesPrimary(source) && on !== 'primary' && !refersToPrimary(action.source))
      throw new TypeError('`undo` names the primary, but the step does not: add `on: primary` inside `undo`')
    const nodes = Array.isArray(where) ? where.map(name => machineNamed(name, target)) : dataNodesOf(target.nodes)
    const isTyped = source.command !== undefined && !nodes.every(node => goesToShell(source, target, node))
    if (!source.expect && (isTyped || source.page || source.exitCode === 'any'))
      throw new TypeError('`undo` needs `expect`, because no exit code shows that it has worked')
  }

  /** What a person would do in its place. */
  say(place: Place): string {
    const { source } = this.#undo
    const where = this.#on ? sayOn(this.#on) : isOnEachNode(source) && (place.node?.name ?? 'the same node')
    const known = this.#on === 'primary' ? { node: place.node } : place
    return `${where ? `on ${where}: ` : ''}${sayAt(known, this.#undo)}`
  }

  changeAt(place: Place, { act, secrets }: Pick<StepChange, 'act' | 'secrets'>): Fault<StepChange> {
    const { source, variables, target } = this.#undo
    const { node, primary } = place
    return {
      kind: stepChange,
      node: node?.name ?? target.name,
      title: `the change "${sayAt(place, this.#action)}"${node ? ` on ${node.name}` : ''}`,
      isChange: true,
      parameters: {
        act,
        limitMs: timeoutOf(this.#action.source) ?? actionLimitMs,
        undo: source,
        place: { node: node?.name, primary: primary?.name, variables },
        on: this.#on,
        folder: folderOf(target),
        byHand: this.say(place),
        secrets: secrets.filter(secret => Object.values(variables).includes(secret)),
      },
    }
  }
}

/** A source with its placeholders filled in, and without secrets. */
export function sayAt(place: Place, { source, variables, redacted }: StepReader): string {
  return redacted(filledIn(saySource(source), { ...place, variables })).trim()
}

/** Whether an action is known to have made its change. Otherwise its undo could delete what the user had before. */
export function hasMadeChange(source: Source, { answer, output }: Answer): boolean {
  const { exitCode, acceptStatus, expect, page } = source
  const acceptsRefusal = (exitCode === 'any' ? !expect : exitCode) || acceptStatus?.some(status => status >= 400)
  if (!answer || acceptsRefusal || output.complaint !== undefined) return false
  const printed = printedIn(output)
  // Most of a page is not about the action.
  if (page) return !alreadyExists.test(printed)
  return !noChange.test(printed) && !(creation.test(saySource(source)) && existed.test(printed))
}
