// The text of records stays within what each product accepts, and does nothing if a shell gets hold of it.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { contentOf, type ContentField } from '../../../harness/workload/content.ts'
import { worthRepeating } from '../../../harness/workload/repeats.ts'
import { descriptionField } from '../../../harness/systems/expressway/access/settings.ts'
import { accountsInDump, accountsInList } from '../../../harness/systems/ssm/parse/account-lists.ts'

const textsFor = (field: ContentField): string[] =>
  Array.from({ length: 21 }, (_, index) => contentOf(index + 1, field))

test.each([32, 128, 2048])('a field of %i characters is filled now and then, and never overfilled', longest => {
  const texts = textsFor({ longest })
  expect([texts[0]?.length, texts[20]?.length]).toEqual([longest, longest])
  expect(texts.filter(text => text.length > longest || !text.isWellFormed() || !/^\S.*\S$/.test(text))).toEqual([])
  expect(new Set(texts).size).toBe(texts.length)
})

test('Expressway gets only the characters of its guide', () => {
  expect(textsFor(descriptionField).join(' ')).toMatch(/^[\w=+@,.! -]+$/)
})

test('a script that lets a shell interpret it writes no file', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'haywire-content-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const lines = textsFor({ longest: 2000 }).flatMap(text => ['', '"', "'"].map(mark => `echo ${mark}${text}${mark}`))
  spawnSync('sh', ['-c', 'for line; do (eval "$line"); done', 'sh', ...lines], { cwd })
  expect(readdirSync(cwd)).toEqual([])
})

test('the first three and the last are repeated, of the refused writes and of the others', () => {
  const failed = ['r1', 'u1', 'r2', 'r3', 'r4', 'r5', 'u2'].map(name => ({ name, refused: name.startsWith('r') }))
  const chosen = (...lists: string[][]) => worthRepeating(failed, lists).map(({ name }) => name)
  expect(chosen([], ['u2'])).toEqual(['r1', 'r2', 'r3', 'r5', 'u1'])
  expect(chosen()).toEqual(['r1', 'r2', 'r3', 'r5'])
})

test("SSM's descriptions are found in a list and in a dump", () => {
  expect(
    accountsInList('{"virtualAccounts":[{"name":"hw-1","description":"é"},{"name":"hw-2"}],"totalRecords":9}'),
  ).toEqual({
    records: [
      { name: 'hw-1', content: 'é' },
      { name: 'hw-2', content: '' },
    ],
    total: 9,
  })
  const dump = '1\thw-1\ta\\\\b\t2026-01-01 00:00:00\n2\thw-2\tdamaged\n7\tcreated hw-1\n'
  const written = new Map([
    ['hw-1', 'a\\b'],
    ['hw-2', 'intact'],
  ])
  expect(accountsInDump(dump, 'hw-', written)).toEqual([
    { name: 'hw-1', content: 'a\\b' },
    { name: 'hw-2', content: 'damaged' },
  ])
})
