// `target check` runs the user's read and login commands, and looks for the log files.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Access } from '../../../../harness/access.ts'
import { messageOf } from '../../../../harness/text/error-text.ts'
import { commandTests } from '../../../../harness/systems/generic/command-tests.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { pair } from './pair.ts'

type Commands = Partial<GenericTarget['onThisHost']>

async function results(commands: Commands, onNodes: GenericTarget['onNodes'] = {}): Promise<string[]> {
  const target = { ...pair, onNodes, onThisHost: { folder: '/', ...commands } }
  const access = new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>
  return Promise.all(
    commandTests(target).map(({ see }) =>
      see(access, new AbortController().signal).catch((error: unknown) => `fails: ${messageOf(error)}`),
    ),
  )
}

const advice = '\nIt must exit 0 even if there are no records, and leave no process that keeps its output open.'

test.each<[Commands, string[]]>([
  [{}, []],
  [{ read: 'true', readContent: 'true' }, Array(2).fill(expect.stringMatching(/^it exits 0; takes .*s, timeout /))],
  [{ read: 'echo no table >&2; false' }, ['fails: `read` failed: exit code 1: no table' + advice]],
  [{ readContent: 'false' }, ['fails: `readContent` failed: exit code 1' + advice]],
  [
    { read: 'false', once: 'false' },
    ['unknown until a run has executed `setup`, which changes the cluster; `read` failed: exit code 1'],
  ],
  [{ logIn: 'false', useLogin: 'true' }, ['fails: `logIn` failed: exit code 1']],
  [{ logIn: 'echo t', useLogin: '[ $HAYWIRE_LOGIN = t ]' }, ['`useLogin` accepts a new login']],
])('client commands %j', async (commands, expected) => {
  expect(await results(commands)).toEqual(expected)
})

test('a login that does not work is still logged out, and its token is not shown', async () => {
  const folder = temporaryFolder()
  const commands = {
    folder,
    logIn: 'echo sesame',
    useLogin: 'echo "bad $HAYWIRE_LOGIN"; false',
    logOut: 'echo $HAYWIRE_LOGIN > out',
  }
  expect(await results(commands)).toEqual([
    'fails: a new login did not work before any fault: exit code 1: bad $HAYWIRE_LOGIN',
  ])
  expect(readFileSync(join(folder, 'out'), 'utf8')).toBe('sesame\n')
})

test('`onNodes.readContent` must work on every node', async () => {
  expect(await results({}, { readContent: 'true' })).toEqual([
    expect.stringMatching(/^it exits 0 on every node; takes /),
  ])
  expect(await results({}, { readContent: '[ $HAYWIRE_NODE = n1 ]' })).toEqual([
    'fails: `onNodes.readContent` failed on n2: exit code 1',
  ])
})

test('a log file must exist', async () => {
  const folder = temporaryFolder()
  const file = join(folder, 'error.log')
  writeFileSync(file, '')
  const logs = (...files: string[]): Promise<string[]> => results({}, { logs: { units: [], files, badNews: '.' } })
  expect(await logs(file)).toEqual([`${file}: readable on every node`])
  expect(await logs(file, `${file}s`, folder)).toEqual([
    `fails: ${file}s is not a readable file on any node\n${folder} is not a readable file on any node`,
  ])
})
