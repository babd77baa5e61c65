// A file with `console` and shell commands runs as in the releases that ignored that key, but a console gets no script.
import { expect, test } from 'vitest'
import { requireReachable } from '../../../../../app/targets/reachable.ts'
import { shellOn } from '../../../../../harness/own-commands.ts'
import { askNode } from '../../../../../harness/systems/generic/on-nodes.ts'
import { hasShell } from '../../../../../harness/target/target.ts'
import { untilEnd } from '../../../../until-end.ts'
import { startSshServer } from '../../../access/ssh/ssh-server.ts'
import { accessWith, password, passwordRef, startAppliance, targetWith } from './appliance.ts'

const onNodes = { isPrimary: 'true', healthCheck: 'false' }
const ssh = { host: '127.0.0.1', user: 'root', hostKey: 'ssh-ed25519 AAAA', password: passwordRef }
const withEntry = { ssh, console: { prompt: 'fw>', entry: 'cli' } }
const question = "exec sh -c 'echo haywire-$((6*7))'"

test.for([
  ['admin', { prompt: '$' }],
  ['admin', { prompt: '>>' }],
  ['root', { prompt: 'fw#' }],
  ['root', { entry: 'product-console' }],
  ['root', { prompt: '>>', entry: 'product-console' }],
] as const)('the commands run in the shell of %s with %j', async ([user, console]) => {
  await using node = await startSshServer({ password })
  const login = { ...node.to, user, password: passwordRef }
  await using access = accessWith([{ ssh: login, console }], { onNodes })
  expect(await askNode(access, 'a', untilEnd())).toMatchObject({ holds: true, whole: false })
  expect(node.typed).toEqual([])
})

test.for(['admin', 'root'])('if the login of %s is a console after all, it gets only the question', async user => {
  using node = await startAppliance(String, command => [0, `% Unknown command: ${command}`])
  await using access = accessWith([{ ssh: { ...node.ssh, user }, console: { prompt: 'fw>' } }], { onNodes })
  const signal = untilEnd()
  const refusal = 'the login of a does not run `sh`'
  await expect(requireReachable(access.target, { power: false, signal })).rejects.toThrow(refusal)
  await expect(shellOn(access, 'a').run('reload', { signal })).rejects.toThrow(refusal)
  await expect(shellOn(access, 'a').stream('reload', { signal, onLine: String })).rejects.toThrow(refusal)
  expect(new Set(node.received)).toEqual(new Set([question]))
})

test('nothing is typed into a console that ignores the question', async () => {
  using node = await startAppliance(String)
  await using access = accessWith([{ ssh: node.ssh, console: { prompt: 'fw>' } }], { onNodes })
  await expect(access.root('a').run('reload', { timeoutMs: 500 })).rejects.toThrow('{ command, expect: TEXT }')
  expect(node.received.filter(input => input !== question)).toEqual([])
})

test.for([{ onNodes: { services: ['web'] } }, { versionCommand: 'cat /v' }, { checks: { up: { command: 'true' } } }])(
  '%j needs the shell too',
  more => expect(targetWith([withEntry], more).nodes.map(hasShell)).toEqual([true]),
)

test('a console whose commands can be typed stays one', () => {
  expect(targetWith([withEntry], { onNodes: { stop: 'halt' } }).nodes.map(hasShell)).toEqual([false])
  const nodes = [{ ssh: { ...ssh, port: 23 } }, { ...withEntry, role: 'witness' }]
  expect(targetWith(nodes, { onNodes }).nodes.map(hasShell)).toEqual([true, false])
})

test.for([
  ['another command is written for the console', [withEntry], { stop: { command: 'halt', expect: 'Bye' } }],
  ['the console has answers', [{ ssh, console: { prompt: '>', answers: { 'Sure?': 'y' } } }], {}],
  ['the commands always went through `entry`', [{ ...withEntry, ssh: { ...ssh, user: 'admin' } }], {}],
  ['the login is that of a console server', [withEntry, { ssh, console: { entry: 'connect b' } }], {}],
] as const)('shell commands are refused if %s', ([, nodes, more]) => {
  expect(() => targetWith([...nodes], { onNodes: { ...onNodes, ...more } })).toThrow('has no exit codes')
})
