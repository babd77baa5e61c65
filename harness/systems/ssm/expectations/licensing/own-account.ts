// Synchronization and product registration with an account and a product that belong to the user. Whatever does not
// work before the first fault is a matter of setup, so it is unknown and not a failure.
import { readSecret } from '../../../../access/secrets.ts'
import { message } from '../../../../message.ts'
import type { Expectation } from '../../../../scenario/steps/story.ts'
import type { PollResult } from '../../../../time/eventually.ts'
import { commandOn, pageTitle } from '../../../../scenario/titles.ts'
import { timeoutsFor } from '../../limits.ts'
import {
  commandOf,
  isRegistered,
  isUnregistered,
  licencesUsedBy,
  OwnProductConsole,
  whyUntestable,
} from '../../access/own-product.ts'
import { accountList, contentsOf, inWindow, synchronizationsIn } from '../../access/pages/inventory.ts'
import {
  successful,
  synchronization,
  synchronizeNow,
  timeOf,
  type Synchronization,
} from '../../access/pages/synchronization.ts'
import type { OwnLicensing } from '../../target.ts'
import { noEvidence } from './inventories.ts'
import { contactedBetween, isLater, totalInUse, type Contents } from './inventory.ts'
import { check, rowOf, type LicensingParts } from './shown.ts'
import { dueMs } from './synchronizations.ts'
import { Unreadable } from '../../../../unreadable.ts'

export interface OwnOptions {
  rows?: string[]
  /** No fault has been injected yet. */
  baseline?: boolean
}

const failed = /fail/i

export class OwnAccount {
  readonly #parts: LicensingParts
  readonly #own: OwnLicensing
  #accountNames: string[] | undefined

  /** Throws if the target has no `licensing`. */
  constructor(parts: LicensingParts) {
    const { name, licensing } = parts.target
    if (!licensing) throw new Error(`the target ${name} has no \`licensing\``)
    this.#parts = parts
    this.#own = licensing
  }

  get productName(): string {
    return this.#console.product.name
  }

  /** Synchronizes the account, or has the operator do it, and expects a newer and successful synchronization. */
  async expectSynchronizes(options: OwnOptions): Promise<Synchronization | undefined> {
    const { gui, story, target } = this.#parts
    const { account, ciscoLogin } = this.#own
    const { last, alert, started } = await story.step(
      message('step.synchronize-own-account', 'synchronize {account}, which reports its licence usage to Cisco', {
        account,
      }),
      async () => {
        if (story.dryRun) return { last: '', alert: '', started: true }
        const login =
          typeof ciscoLogin === 'object' ? { ...ciscoLogin, password: readSecret(ciscoLogin.password) } : undefined
        return inWindow(gui, synchronization, story.signal, window => synchronizeNow(account, login, window))
      },
    )
    const task = message(
      'step.operator-synchronizes',
      'synchronize {account} with your Cisco login, in Synchronization at {url}',
      { account, url: target.gui.url },
    )
    if (!started && !(await story.ask({ text: task, task: true }).catch(() => undefined)))
      await story.expect(pageTitle('Synchronization'), {
        check,
        expected: `${account}: ${successful}`,
        ...(options.rows && { rows: options.rows }),
        look: () =>
          Promise.reject(
            noEvidence(
              'SSM asks for a Cisco login, and nobody entered one. Run with --pause, or put a ' +
                'username and a password in `licensing.ciscoLogin`',
            ),
          ),
      })
    return this.#expect(pageTitle('Synchronization'), options, {
      check,
      expected: `${account}: ${successful}, later than before`,
      look: async signal => {
        const seen = await this.#row(row => row.alert === successful && isLater(row.last, last), signal)
        const showsFailure = failed.test(seen.value?.alert ?? '')
        // Only a synchronization that has ended has a later time, so this alert is its result.
        if (seen.value && !seen.satisfied && !showsFailure && isLater(seen.value.last, last))
          throw new Unreadable(`Haywire does not know whether this is a success: ${seen.observed}`)
        if (!started && !seen.satisfied && !showsFailure)
          throw noEvidence(`the operator may not have synchronized; ${seen.observed}`)
        // An earlier failure may still be shown, and an operator may try again.
        return { ...seen, final: started && showsFailure && !failed.test(alert) }
      },
    })
  }

  /** Proves SSM-07 if this release has the documented period. Another period is not a failure. */
  async expectDue(synchronized: Synchronization | undefined): Promise<void> {
    const isDocumented = ({ last, due }: Synchronization): boolean => timeOf(due) - timeOf(last) === dueMs
    if (synchronized && !isDocumented(synchronized)) return
    await this.#expect(
      pageTitle('Synchronization'),
      { rows: ['SSM-07'], baseline: true },
      {
        check,
        expected: `${this.#own.account}: due 30 days after the last synchronization`,
        look: signal => this.#row(isDocumented, signal),
      },
    )
  }

  /** Expects the page to show this synchronization or a later one. */
  async expectStillSynchronized(last = '', options: OwnOptions = {}): Promise<void> {
    await this.#expect(pageTitle('Synchronization'), options, {
      check,
      expected: `${this.#own.account}: the last synchronization is kept`,
      look: signal => this.#row(row => row.last === last || isLater(row.last, last), signal),
    })
  }

  /**
   * Whether Haywire registers the product itself. It does not touch an existing registration, nor an instance of the
   * same name, which deregistering might remove.
   */
  mayRegister(before: Contents | undefined): Promise<boolean> {
    const { story } = this.#parts
    const { product } = this.#console
    const { name, token } = product
    return story.step(commandOn(commandOf(product, 'status'), name), async () => {
      if (story.dryRun) return token !== undefined
      const shown = await this.#console.status(story.signal)
      const why = whyUntestable(product, shown)
      if (why !== undefined) throw new Error(why)
      if (isRegistered(shown)) return false
      if (token === undefined || !isUnregistered(shown))
        throw new Error(
          `${name} is ${shown.status}. Register it with ${this.#own.account}, or leave it unregistered and add ` +
            '`licensing.product.token`',
        )
      if (!before || rowOf(before.instances, name))
        throw new Error(`${name} is not registered, but ${this.#own.account} lists it. Remove that instance first`)
      return true
    })
  }

  /** Deregisters the product and registers it again. Call it only while `productRegistration` is in force. */
  async expectRegistersAgain(options: OwnOptions): Promise<void> {
    this.#parts.story.requireNoDoubt()
    await this.#enter('deregister')
    await this.expectNotListed()
    this.#parts.story.requireNoDoubt()
    await this.#enter('register')
    await this.expectListed(options)
  }

  /** Expects the product's CLI to say that it is registered, and Product Instances to list it once. */
  async expectListed(options: OwnOptions): Promise<void> {
    await this.#expectInstances(1, options)
  }

  async expectNotListed(): Promise<void> {
    await this.#expectInstances(0, {})
  }

  /** Makes the product contact SSM, and expects a later Last Contact on the page. */
  async expectReports(options: OwnOptions = {}): Promise<void> {
    const { product } = this.#console
    let before: string | undefined
    await this.#expect(
      message('step.contact', 'the last contact of {product} is updated', { product: product.name }),
      options,
      {
        check,
        expected: `a later Last Contact after \`${commandOf(product, 'renew')}\``,
        // Each poll makes the product send a request.
        every: '5s',
        look: async signal => {
          const contact = async (): Promise<string | undefined> =>
            rowOf((await this.#account(signal)).instances, product.name)?.lastContact
          before ??= await contact()
          await this.#console.run('renew', signal)
          const now = await contact()
          return {
            value: now,
            satisfied: before !== undefined && isLater(now ?? '', before),
            observed: now === undefined ? `${product.name} is not listed` : `${now}; before it was ${before}`,
          }
        },
      },
    )
  }

  /**
   * Expects the Licenses page to count what the product's CLI says it uses. `without` is the account before the product
   * registered. If it was registered all along, its share is not known, and the page has to count at least as many.
   */
  async expectUsageCounted(without: Contents | undefined, options: OwnOptions): Promise<void> {
    const { name } = this.#console.product
    await this.#expect(
      message('step.usage-counted', 'the Licenses page counts the licences that {product} uses', { product: name }),
      options,
      {
        check: 'licences-add-up',
        expected: `In Use includes the counts in the product's status`,
        look: async signal => {
          const used = licencesUsedBy(await this.#console.status(signal))
          if (used === 0) throw noEvidence(`${name} uses no licence, so there is nothing to count`)
          const account = await this.#account(signal)
          const [total, others] = [totalInUse(account), without && totalInUse(without)]
          const satisfied = others === undefined ? total >= used : total === others + used
          const observed =
            `${name} uses ${used}; the page counts ${total}` +
            (others === undefined ? '' : `, and counted ${others} without it`)
          const other = without && contactedBetween(without, account).find(contacted => contacted !== name)
          if (!satisfied && other) throw noEvidence(`${observed}, but ${other} reported meanwhile`)
          return { value: total, satisfied, observed }
        },
      },
    )
  }

  get #console(): OwnProductConsole {
    return new OwnProductConsole(this.#parts.access, this.#parts.target)
  }

  async #enter(action: 'register' | 'deregister'): Promise<void> {
    const { story } = this.#parts
    const { product } = this.#console
    await story.step(commandOn(commandOf(product, action), product.name), async () => {
      if (!story.dryRun) await this.#console.run(action, story.signal)
    })
  }

  async #expectInstances(count: 0 | 1, options: OwnOptions): Promise<void> {
    const product = this.productName
    await this.#expect(
      count === 1
        ? message('step.registered-and-listed', '{product} is registered and listed', { product })
        : message('step.not-registered', '{product} is not registered', { product }),
      options,
      {
        check,
        expected: count === 1 ? 'REGISTERED in its status, once in Product Instances' : 'UNREGISTERED, and not listed',
        look: async signal => {
          const shown = await this.#console.status(signal)
          const listed = (await this.#account(signal)).instances.filter(({ name }) => name === product)
          return {
            value: listed,
            satisfied: listed.length === count && (count === 1 ? isRegistered : isUnregistered)(shown),
            observed:
              `the product says ${shown.status}; the page lists ` +
              (listed.map(row => `${row.productType}, last contact ${row.lastContact}`).join(' and ') ||
                `no ${product}`),
          }
        },
      },
    )
  }

  async #account(signal: AbortSignal): Promise<Contents> {
    const { gui } = this.#parts
    this.#accountNames ??= (await accountList(gui, signal)).map(({ name }) => name)
    return contentsOf(gui, this.#own.account, this.#accountNames, signal)
  }

  async #row(
    holds: (row: Synchronization) => boolean,
    signal: AbortSignal,
  ): Promise<PollResult<Synchronization | undefined>> {
    const { account } = this.#own
    const row = rowOf(await synchronizationsIn(this.#parts.gui, signal), account)
    return {
      value: row,
      satisfied: row !== undefined && holds(row),
      observed: `${account}: ${row ? `${row.last}, due ${row.due}, ${row.alert || 'no alert'}` : 'not listed'}`,
    }
  }

  #expect<T>(title: string, { rows, baseline }: OwnOptions, expectation: Expectation<T>): Promise<T | undefined> {
    return this.#parts.story.expect(title, {
      every: '1s',
      within: timeoutsFor(this.#parts.target).page,
      ...expectation,
      ...(rows && { rows }),
      look: async signal => {
        const seen = await expectation.look(signal)
        if (baseline && !seen.satisfied) throw noEvidence(`it does not work even before a failover: ${seen.observed}`)
        return seen
      },
    })
  }
}
