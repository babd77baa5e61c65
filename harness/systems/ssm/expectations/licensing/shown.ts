// The base of the licensing assertions: access to SSM's pages, the surrounding machines and the scenario's steps.
import type { Access } from '../../../../access.ts'
import { longTimeouts } from '../../../../access/http/exchange.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import { shows, unlike, type Partially } from '../../../../scenario/steps/matching.ts'
import type { Story } from '../../../../scenario/steps/story.ts'
import type { PollResult } from '../../../../time/eventually.ts'
import type { Writer } from '../../../../workload/workload.ts'
import type { ExpectOptions } from '../../../shared/expectations.ts'
import type { Load } from '../../../contract/system.ts'
import type { SsmGui, Way } from '../../access/gui.ts'
import {
  readInstances,
  readLicences,
  showAccount,
  smartLicensing,
  type Instance,
  type Licence,
} from '../../access/pages/licensing.ts'
import type { SsmEnvironment } from '../../access/products.ts'
import type { SsmRest } from '../../access/rest.ts'
import type { SsmTarget, TargetProduct } from '../../target.ts'

export const check = 'licensing-as-documented'

export interface LicensingParts {
  target: SsmTarget
  access: Access
  story: Story
  gui: SsmGui
  around: SsmEnvironment
  rest: SsmRest
  alsoWrite: (writer: () => Writer, perSecond: number) => Promise<Load>
}

export class LicensingShown {
  protected readonly parts: LicensingParts

  constructor(parts: LicensingParts) {
    this.parts = parts
  }

  /** The names of the product instances that the page finds for this prefix. */
  protected async listed(account: string, prefix: string, signal: AbortSignal): Promise<string[]> {
    return (await this.instances(account, signal, prefix)).map(({ name }) => name)
  }

  protected instances(account: string, signal: AbortSignal, prefix = ''): Promise<Instance[]> {
    return this.parts.gui.on(
      smartLicensing,
      async (reader, signal) => {
        await showAccount(reader, account, 'Product Instances', signal, prefix)
        // Reading a page takes time for each row, and a workload registers hundreds of products. So this list gets the
        // timeout of the other bulk reads.
        return reader.within(`${longTimeouts.answerMs}ms`).until(
          `the product instances ${prefix}`,
          seen => {
            const found = readInstances(seen)
            return found?.every(({ name }) => name.startsWith(prefix)) ? found : undefined
          },
          signal,
        )
      },
      signal,
    )
  }

  protected licences(account: string, signal: AbortSignal): Promise<Licence[]> {
    return this.parts.gui.on(
      smartLicensing,
      async (reader, signal) => {
        await showAccount(reader, account, 'Licenses', signal)
        return reader.until('the licences', readLicences, signal)
      },
      signal,
    )
  }

  /** Opens a window and asserts on what `find` reads from it. */
  protected expectPage<Shown, T>(
    title: string,
    way: Way,
    find: (seen: Seen) => Shown | undefined,
    observe: (shown: Shown) => PollResult<T>,
    expected: string,
    wait: ExpectOptions,
  ): Promise<T | undefined> {
    return this.expectOnPage(
      title,
      async signal => observe(await this.parts.gui.read(way, find, signal)),
      expected,
      wait,
    )
  }

  protected async expectOnPage<T>(
    title: string,
    observe: (signal: AbortSignal) => Promise<PollResult<T>>,
    expected: string,
    wait: ExpectOptions,
  ): Promise<T | undefined> {
    return this.parts.story.expect(title, {
      check,
      expected,
      every: '500ms',
      ...wait,
      look: observe,
    })
  }
}

/** The total usage of these products, by licence. */
export function usageOf(products: TargetProduct[]): Record<string, number> {
  const usage: Record<string, number> = {}
  for (const { licences } of products)
    for (const [licence, count] of Object.entries(licences)) usage[licence] = (usage[licence] ?? 0) + count
  return usage
}

export function rowOf<T extends { name: string }>(rows: T[], name: string): T | undefined {
  return rows.find(row => row.name === name)
}

export function showsRow<T extends { name: string }>(
  rows: T[],
  name: string,
  expected: Partially<T>,
): PollResult<T | undefined> {
  const row = rowOf(rows, name)
  return row ? shows(row, expected as never) : unlike(row, `${name} is not listed`)
}
