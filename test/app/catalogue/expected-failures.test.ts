// The file of `--expected-failures` is read however it was saved, and each mistake is named with its line.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readExpectedFailures } from '../../../app/catalogue/expected-failures.ts'
import { openTarget } from '../../../app/targets/open-target.ts'
import type { ExpectedFailure } from '../../../harness/history/history.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const { described: target } = openTarget('patroni', undefined)
const entry = '- scenario: any/primary-power-loss\n  check: no-data-loss\n  reason: OPS-7\n'

function read(content: string | Buffer): Promise<ExpectedFailure[]> {
  const path = join(temporaryFolder(), 'expected.yaml')
  writeFileSync(path, content)
  return readExpectedFailures(path, target, [])
}

test.for<[string, string | Buffer]>([
  ['as it is', entry],
  ['in UTF-16 with CRLF', Buffer.from(`\ufeff${entry.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['in capitals', entry.toUpperCase()],
  ['with a list', entry.replace('no-data-loss', '[no-data-loss]')],
  ['twice', entry + entry],
])('an entry is read %s', async ([, content]) => {
  const ids = { scenario: storedId('scenario', 'any/primary-power-loss'), check: storedId('check', 'no-data-loss') }
  expect(await read(content)).toEqual([{ ...ids, reason: 'OPS-7' }])
})

test('a file whose last entry was removed is valid', async () => {
  expect(await read('# none today\n')).toEqual([])
})

test.for([
  ['power-loss', 'power-los', 'line 1: scenario: this target has no scenario any/primary-power-los; did you mean'],
  ['data-loss', 'dataloss', 'line 2: check: this target has no check no-dataloss; did you mean no-data-loss?'],
  ['no-data-loss', 'every-fault-proven-and-healed', 'line 2: check: every-fault-proven-and-healed cannot be expected'],
  ['OPS-7', '""', 'line 3: reason: must say why'],
  ['OPS-7', 'see #7', 'line 3: reason: YAML drops everything from "#7"'],
  ['reason: OPS-7', '', 'line 1: reason: is missing'],
  ['scenario', 'case', 'line 1: case: needs a test plan'],
  ['- ', '  ', 'the file: must be a list'],
] as const)('%s as %s is refused', async ([right, wrong, message]) => {
  await expect(read(entry.replace(right, wrong))).rejects.toThrow(message)
})
