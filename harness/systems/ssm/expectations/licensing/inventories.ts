// The assertions that local accounts, their product instances and their licences survive a failover. They only read.
import { AccessError } from '../../../../access.ts'
import { message } from '../../../../message.ts'
import { markTexts } from '../../../../scenario/steps/matching.ts'
import type { Duration } from '../../../../time/duration.ts'
import type { ExpectOptions } from '../../../shared/expectations.ts'
import { timeoutsFor } from '../../limits.ts'
import { accountsIn } from '../../access/pages/inventory.ts'
import { compareInventories, describeInventory, type Inventory } from './inventory.ts'
import type { LicensingParts } from './shown.ts'

const check = 'licences-survive'

/** Lost data does not come back. This only allows for an application that shows its lists before it has loaded them. */
const loadedWithin: Duration = '20s'

/** Makes the assertion that throws it unknown instead of failed. */
export function noEvidence(why: string): AccessError {
  return new AccessError('broken', why)
}

export class Inventories {
  readonly #parts: LicensingParts

  constructor(parts: LicensingParts) {
    this.#parts = parts
  }

  /** Reads one account, by default that of the target file. If it names none, reads all accounts. */
  async read(only = this.#parts.target.licensing?.account): Promise<Inventory> {
    const { story, target } = this.#parts
    const inventory = await story.expect(
      message('step.read-inventory', 'read the accounts, product instances and licences at the VIP'),
      {
        check: 'gui-as-documented',
        expected: 'Accounts, Synchronization, Product Instances and Licenses each list all their records',
        within: timeoutsFor(target).page,
        every: '500ms',
        acts: true,
        look: async signal => {
          const value = await this.#now(only, signal)
          markTexts(value.at(-1)?.licences.map(({ license }) => license))
          return { value, satisfied: true, observed: describeInventory(value) }
        },
      },
    )
    // An unreadable inventory is not an empty one.
    if (!inventory) story.requireNoDoubt()
    return inventory ?? []
  }

  #now(only: string | undefined, signal: AbortSignal): Promise<Inventory> {
    return Array.fromAsync(accountsIn(this.#parts.gui, only, signal))
  }

  /** Expects everything in an earlier reading to be still there. Unknown if that reading has no licence in use. */
  async expectKept(before: Inventory, { rows }: Pick<ExpectOptions, 'rows'> = {}): Promise<void> {
    const only = before.length === 1 ? before[0]?.name : undefined
    let first: Inventory | undefined = await this.read(only)
    await this.#parts.story.expect(
      message('step.inventory-kept', 'accounts, product instances, licences and synchronization times are kept'),
      {
        check,
        expected: this.#parts.story.dryRun ? 'as read before' : describeInventory(before),
        within: loadedWithin,
        every: '1s',
        ...(rows && { rows }),
        look: async signal => {
          const after = first ?? (await this.#now(only, signal))
          first = undefined
          const { lost, doubts } = compareInventories(before, after)
          if (lost.length === 0 && doubts.length > 0) throw noEvidence(doubts.join('; '))
          return { value: after, satisfied: lost.length === 0, observed: lost.join('; ') || describeInventory(after) }
        },
      },
    )
  }
}
