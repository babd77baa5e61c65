// The workload: administrators keep changing the primary's configuration, and every peer is read to verify the changes.
import type { Access } from '../../../access.ts'
import { caughtUp } from '../../../workload/caught-up.ts'
import { wireWord } from '../../../endpoints/wire-error.ts'
import {
  readerOf,
  type CreateAnswer,
  type Writer,
  type RecordReader,
  type StoredRecord,
} from '../../../workload/workload.ts'
import { timeoutsFor } from '../limits.ts'
import { ExpresswayConsole, mayHaveArrived } from '../access/console.ts'
import { allow, deniedOn, deny, descriptionField, longestName, mostDenied, primaryOf } from '../access/settings.ts'
import type { ExpresswayTarget } from '../target.ts'
import { settings } from './writes.ts'

/** The fewest free deny list entries that last through a long scenario. */
const leastRoom = 100

export class Administrators implements Writer {
  readonly writes = settings
  readonly longestName = longestName
  readonly field = descriptionField
  readonly #target: ExpresswayTarget
  readonly #console: ExpresswayConsole
  #primary = ''
  #room = 0

  constructor(target: ExpresswayTarget, access: Pick<Access, 'console'>) {
    this.#target = target
    this.#console = new ExpresswayConsole(access)
  }

  async logIn(signal: AbortSignal): Promise<void> {
    this.#primary = await primaryOf(this.#console, this.#target, signal)
    const free = mostDenied - (await deniedOn(this.#console, this.#primary, signal)).length
    this.#room = Math.floor(free / 2)
    if (this.#room < leastRoom)
      throw new Error(
        `the registration deny list of ${this.#primary} has ${mostDenied - free} of at most ${mostDenied} entries, ` +
          `too many to run a workload. Delete some entries.`,
      )
  }

  /** Half of the free entries. The other half is left to the cluster's real administrators. */
  get room(): number {
    return this.#room
  }

  async create(name: string, description?: string): Promise<CreateAnswer> {
    const node = this.#primary
    try {
      await deny(this.#console, node, name, undefined, description)
      return { phase: 'ok', node }
    } catch (error) {
      return { phase: mayHaveArrived(error) ? 'info' : 'fail', error: wireWord(error) }
    }
  }

  readers(): RecordReader[] {
    return this.#target.nodes.map(({ name: node }) => ({
      ...readerOf(node, (prefix, signal) => this.#readOn(node, prefix, signal)),
      ...(node === this.#primary ? { forClients: true as const } : {}),
    }))
  }

  async remove(prefix: string, signal: AbortSignal, gone?: () => void): Promise<{ removed: number; left: number }> {
    const node = await primaryOf(this.#console, this.#target, signal)
    const { found, left } = await allow(this.#console, node, name => name.startsWith(prefix), signal, gone)
    return { removed: found - left, left }
  }

  /** Gives a subordinate one replication cycle to catch up with the primary, then returns what it has. */
  async #readOn(node: string, prefix: string, signal: AbortSignal): Promise<StoredRecord[]> {
    const listed = async (on: string, until: AbortSignal): Promise<StoredRecord[]> =>
      (await deniedOn(this.#console, on, until)).flatMap(({ name, description }) =>
        name.startsWith(prefix) ? [{ name, content: description }] : [],
      )
    const wanted = await listed(this.#primary, signal)
    if (node === this.#primary) return wanted
    return caughtUp(until => listed(node, until), { node, wanted, within: timeoutsFor(this.#target).copy, signal })
  }
}
