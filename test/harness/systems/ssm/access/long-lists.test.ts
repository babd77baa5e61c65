// Long lists get the timeout of bulk reads, and count as read only when all their pages are.
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { PageReader } from '../../../../../harness/access/browser/page-reader.ts'
import { LicensingShown, type LicensingParts } from '../../../../../harness/systems/ssm/expectations/licensing/shown.ts'
import { readInstances } from '../../../../../harness/systems/ssm/access/pages/licensing.ts'
import { allRows } from '../../../../../harness/systems/ssm/access/pages/paged.ts'
import { usual } from '../../../../../harness/systems/ssm/labels.ts'
import { untilEnd } from '../../../../until-end.ts'

const heads = ['Name', 'Product Type', 'Last Contact', 'Alerts', 'Actions']

/** Playwright's snapshot of Product Instances. */
function listOf(names: string[], footer: string): object[] {
  const rows = [heads, ...names.map(name => [name, 'UCL', '2021-Jun-20 18:39:00', '', 'Actions'])].map(
    (cells, row) => ({
      role: 'row',
      children: cells.map((text, column) => ({
        role: 'cell',
        text,
        box: { x: column * 100, y: row * 20, width: 100, height: 20 },
      })),
    }),
  )
  return [{ role: 'table', children: rows }, footer].map(node => node as object)
}

/** A page that shows the next snapshot at each look. Its reader times out at once, and its buttons do nothing. */
function pageShowing(...snapshots: object[][]): { reader: PageReader; timeouts: number[] } {
  const timeouts: number[] = []
  const page = {
    url: () => 'https://ssm.example/',
    async ariaSnapshotJSON({ timeout }: { timeout: number }) {
      timeouts.push(timeout)
      return snapshots[timeouts.length - 1] ?? snapshots.at(-1)
    },
  }
  const nothing = async (): Promise<void> => undefined
  const reader = new PageReader(page as unknown as Page, { within: '1ms' })
  return { reader: Object.assign(reader, { fill: nothing, press: nothing }), timeouts }
}

test('`within` gives a reader with another timeout, and leaves the first as it is', async () => {
  const { reader, timeouts } = pageShowing([])
  await reader.within('30s').look(untilEnd())
  await reader.look(untilEnd())
  expect(timeouts).toEqual([30_000, 1])
})

test('the list of product instances may take 30 s, whatever the timeout of other pages', async () => {
  const footer = 'Showing All 2 Records'
  const { reader, timeouts } = pageShowing(listOf(['hw-1'], footer), listOf(['hw-1', 'hw-2'], footer))
  const gui = { on: (_way, act, signal) => act(reader, signal) } as LicensingParts['gui']
  const shown = new (class extends LicensingShown {
    names = () => this.listed('Lab', 'hw-', untilEnd())
  })({ gui } as LicensingParts)
  expect(await shown.names()).toEqual(['hw-1', 'hw-2'])
  expect(timeouts).toEqual([30_000, 30_000])
})

async function namesOn(...snapshots: object[][]): Promise<string[]> {
  const window = { reader: pageShowing(...snapshots).reader, words: usual, signal: untilEnd() }
  return (await allRows({ called: 'the instances', read: readInstances }, window)).map(({ name }) => name)
}

test('every page of a list is read, and a page that has not turned yet is not read twice', async () => {
  const first = listOf(['a', 'b'], 'Showing Page 1 of 2 (3 Records)')
  expect(await namesOn(first, first, listOf(['c'], 'Showing Page 2 of 2 (3 Records)'))).toEqual(['a', 'b', 'c'])
})

test('a table without a footer is still loading, and is not an empty list', async () => {
  expect(await namesOn(listOf([], ''), listOf(['a'], 'Showing All 1 Records'))).toEqual(['a'])
})

test.each([
  ['Showing Page 1 of 1 (4 Records)', 'the instances: the footer says 4 records, but 1 were listed'],
  ['Showing Page 1 of 51 (510 Records)', 'the instances fill 51 pages; Haywire reads at most 50'],
])('a list with the footer %s is refused', async (footer, why) => {
  await expect(namesOn(listOf(['a'], footer))).rejects.toThrow(why)
})
