// Assertions about SSM's licences. Inherits those about synchronization, certificates and products.
import { say, shows, type Partially } from '../../../../scenario/steps/matching.ts'
import { message } from '../../../../message.ts'
import type { ExpectOptions } from '../../../shared/expectations.ts'
import { pageTitle } from '../../../../scenario/titles.ts'
import type { SsmGui } from '../../access/gui.ts'
import { Inventories } from './inventories.ts'
import { OwnAccount } from './own-account.ts'
import { Products } from './products.ts'
import { check, usageOf } from './shown.ts'
import { apiToolkit, createApiClient } from '../../access/pages/api-toolkit.ts'
import { readTabs, smartLicensing, type Instance, type Licence } from '../../access/pages/licensing.ts'
import type { ApiClient } from '../../access/rest.ts'
import { literal, query, replayed } from '../../access/sql.ts'
import type { TargetProduct } from '../../target.ts'

export class Licensing extends Products {
  #client: Promise<ApiClient> | undefined

  /** The same assertions on another GUI, such as a server's own address. */
  on(gui: SsmGui): Licensing {
    return new Licensing({ ...this.parts, gui })
  }

  /** Reads the local accounts with their instances and licences, and compares them later. Works on any target. */
  get inventory(): Inventories {
    return new Inventories(this.parts)
  }

  /** The actions and assertions for the account and the product in the target's `licensing`. */
  get own(): OwnAccount {
    return new OwnAccount(this.parts)
  }

  /** Expects exactly these product instances. */
  async expectInstances(
    account: string,
    expected: (Partially<Instance> & { name: string })[],
    { tabs, ...wait }: ExpectOptions & { tabs?: string[] } = {},
  ): Promise<Instance[] | undefined> {
    return this.expectOnPage(
      pageTitle('Smart Licensing, Product Instances'),
      async signal => {
        const instances = await this.instances(account, signal)
        const offered = tabs ? await this.parts.gui.read(smartLicensing, readTabs, signal) : []
        // Order is ignored, because a product that registers again keeps its old position.
        const found = shows(byName(instances), byName(expected))
        return tabs && offered.join() !== tabs.join()
          ? { ...found, satisfied: false, observed: `the tabs ${offered.join(', ')}` }
          : found
      },
      say(expected),
      wait,
    )
  }

  /** Expects the Licenses page to list exactly these licences and usage counts, with their balances and alerts. */
  async expectLicences(
    account: string,
    inUse: Record<string, number>,
    { purchased = {}, ...wait }: ExpectOptions & { purchased?: Record<string, number> } = {},
  ): Promise<void> {
    const expected = Object.entries(inUse)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([license, count]): Licence => {
        const bought = purchased[license] ?? 0
        return {
          license,
          billing: 'Prepaid',
          purchased: bought,
          inUse: count,
          balance: bought - count,
          alerts: bought < count ? 'Insufficient Licenses' : '',
        }
      })
    await this.expectOnPage(
      pageTitle('Smart Licensing, Licenses'),
      async signal => shows(await this.licences(account, signal), expected),
      say(expected),
      wait,
    )
  }

  /**
   * Expects the page, REST and the databases all to show the total usage of these products. `on` lists the servers
   * whose databases are running (default: all).
   */
  async expectAddingUp(
    account: string,
    products: TargetProduct[],
    { on = this.parts.target.nodes, ...wait }: ExpectOptions & { on?: { name: string }[] } = {},
  ): Promise<void> {
    const expected = usageOf(products)
    await this.parts.story.expect(
      message(
        'step.licences-add-up-and-same',
        'licence counts add up and match on the page, in REST and in the databases',
      ),
      {
        check: 'licences-add-up',
        expected: say(expected),
        every: '500ms',
        ...wait,
        look: async signal => {
          const seen = await this.#everywhere(account, on, signal)
          const wrong = seen.filter(
            ({ inUse }) =>
              !shows(sorted(inUse), sorted(expected)).satisfied ||
              Object.keys(inUse).length !== Object.keys(expected).length,
          )
          return {
            value: seen,
            satisfied: wrong.length === 0,
            observed:
              wrong.length === 0
                ? `${seen.map(({ by }) => by).join(', ')}: ${say(expected)}`
                : wrong.map(({ by, inUse }) => `${by}: ${say(sorted(inUse))}`).join('; '),
          }
        },
      },
    )
  }

  async expectAlert(account: string, text: string, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(
      message('step.rest-reports-alert', 'REST reports the alert {alert}', { alert: text }),
      {
        check,
        expected: `Major: ${text}`,
        ...wait,
        look: async signal => {
          const alerts = await this.parts.rest.alerts(await this.#apiClient(), account, signal)
          return {
            value: alerts,
            satisfied: alerts.some(alert => alert.severity === 'Major' && alert.message === text),
            observed: alerts.map(alert => `${alert.severity}: ${alert.message}`).join(', ') || 'none',
          }
        },
      },
    )
  }

  /** Sequential, because the page and the REST credentials are read in the same tab. */
  async #everywhere(
    account: string,
    on: { name: string }[],
    signal: AbortSignal,
  ): Promise<{ by: string; inUse: Record<string, number> }[]> {
    const client = await this.#apiClient()
    const byPage = Object.fromEntries(
      (await this.licences(account, signal)).map(({ license, inUse }) => [license, inUse]),
    )
    const byRest = Object.fromEntries(
      (await this.parts.rest.licences(client, account, signal)).map(({ license, inUse }) => [license, inUse]),
    )
    const byDatabase = this.parts.target.capabilities.sql
      ? await Promise.all(
          on.map(async ({ name }) => ({
            by: `the database of ${name}`,
            inUse: await this.#usageIn(name, account, signal),
          })),
        )
      : []
    return [{ by: 'the page', inUse: byPage }, { by: 'REST', inUse: byRest }, ...byDatabase]
  }

  async #usageIn(node: string, account: string, signal: AbortSignal): Promise<Record<string, number>> {
    await replayed(this.parts.access, node, signal)
    const said = await query(
      this.parts.access.root(node),
      'ssm',
      `select licence, sum(quantity) from usage join instances on instances.id = instance join local_accounts on local_accounts.id = account where local_accounts.name = '${literal(account)}' group by licence`,
      signal,
    )
    return Object.fromEntries(
      said
        .split('\n')
        .filter(line => line !== '')
        .map(line => {
          const [licence = '', quantity] = line.split('|')
          return [licence, Number(quantity)]
        }),
    )
  }

  /** Created once per scenario: the credentials survive failovers. */
  #apiClient(): Promise<ApiClient> {
    if (!this.#client) {
      const client = this.parts.gui.on(apiToolkit, createApiClient, this.parts.story.signal)
      this.#client = client
      client.catch(() => {
        if (this.#client === client) this.#client = undefined
      })
    }
    return this.#client
  }
}

function sorted(usage: Record<string, number>): Record<string, number> {
  return Object.fromEntries(Object.entries(usage).toSorted(([a], [b]) => (a < b ? -1 : 1)))
}

function byName<T extends { name: string }>(rows: T[]): T[] {
  return rows.toSorted((a, b) => (a.name < b.name ? -1 : 1))
}
