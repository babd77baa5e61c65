// A script stops at a line that fails, and a program that fails proves nothing.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ownCommand } from '../../harness/access/power/own-command.ts'
import { install, versionOf } from '../../harness/faults/node/upgrade.ts'
import { runsAs, stillThere } from '../../harness/faults/process/processes.ts'
import { runFor } from '../../harness/own-commands.ts'
import { databaseDamagedKind } from '../../harness/systems/expressway/faults/database-damaged.ts'
import { isEmptyNode } from '../../harness/systems/generic/quorum/wipe-node.ts'
import { expectImage } from '../../harness/systems/zstack/expectations/management-vm.ts'
import { sharedVolumeKind } from '../../harness/systems/zstack/faults/shared-volume.ts'
import { localShell } from '../local-shell.ts'
import { memoryTarget } from '../memory-cluster.ts'
import { runFiles } from '../run-files.ts'

const node = 'primary-node'
const { signal } = new AbortController()

/** This host as a node on which shell functions replace some programs. */
function nodeWith(functions = ''): never {
  const shell = () => ({ run: (command: string) => localShell.run(`${functions}\n${command}`) })
  return { access: { target: memoryTarget, root: shell, console: shell }, signal, lease: 'feedbeef' } as never
}

test.for<[string, (script: string) => Promise<unknown>]>([
  ['on a node', script => runFor(node, 'stop', script, nodeWith())],
  ['on the test host', here => runFor(node, 'stop', { here, folder: '/' }, nodeWith())],
  ['for power or network', script => ownCommand(script, { called: 'off', env: {}, folder: undefined, signal })],
  ['for an upgrade', command => install(node, { called: 'command', command, version: '' }, nodeWith())],
])('a script %s stops at a failed line, and names it', async ([, run]) => {
  const { folder } = runFiles()
  await expect(run(`cd ${folder}/missing\ntouch ${folder}/done`)).rejects.toThrow(/ at line 1 .*missing/s)
  expect(existsSync(join(folder, 'done'))).toBe(false)
  await run(`cd ${folder}\nfalse || true\ntouch done # a comment`)
  expect(existsSync(join(folder, 'done'))).toBe(true)
})

test('a busy program gives no version, unless the script has tried again', async () => {
  await expect(versionOf(node, 'echo System is busy', nodeWith())).rejects.toThrow('exited 0, but printed')
  expect(await runFor(node, 'start', 'echo System is busy; echo started', nodeWith())).toContain('started')
})

test.for([
  ['printf text', true],
  ['false', false],
  ['false\ntrue', false],
  ['exit 127', 'unknown'],
  ['[ -z "$(echo ls: Permission denied >&2)" ]', 'unknown'],
] as const)('isEmpty: %j is %s', async ([command, isEmpty]) => {
  expect(await isEmptyNode(node, command, nodeWith()).catch(() => 'unknown')).toBe(isEmpty)
})

test('a process is not gone because grep was killed', async () => {
  const context = nodeWith('grep() { return 137; }')
  await expect(stillThere([{ pid: process.pid, startTime: '1' }], node, context)).rejects.toThrow(node)
  await expect(runsAs({ names: ['a', 'b'] }, node, context)).rejects.toThrow(node)
})

test.for(['hangs', 'gone'] as const)('a volume that %s is not healed because the proof was killed', async how => {
  const context = nodeWith('nft() { return 137; }; awk() { return 137; }')
  const found = { folder: '/storage', mounts: 1, servers: [] }
  await expect(sharedVolumeKind.proveHealed({ how, found }, node, context)).rejects.toThrow('exited 1')
})

test.for([
  ['', true],
  ['mktemp() { return 137; }', false],
] as const)("the management VM's image is never taken for the test file: %j", async ([functions, satisfied]) => {
  const { folder } = runFiles()
  writeFileSync(join(folder, 'mnvm.img'), '')
  const { access } = nodeWith(functions)
  const story = { expect: async (_, { look }) => expect(await look(signal)).toMatchObject({ satisfied }) }
  await expectImage({ cluster: { access, nodes: [node, node] }, story } as never, { ImageFolder: folder }, { rows: [] })
  expect(existsSync(join(folder, 'mnvm.img'))).toBe(true)
})

test('a database is not damaged without a copy', async () => {
  const file = join(runFiles().folder, 'schema.DAT')
  writeFileSync(file, 'schema')
  const context = nodeWith(`find() { echo ${file}; }; cp() { echo No space left >&2; return 1; }`)
  await expect(databaseDamagedKind.inject({}, node, context)).rejects.toThrow('No space left')
  expect(readFileSync(file, 'utf8')).toBe('schema')
})
