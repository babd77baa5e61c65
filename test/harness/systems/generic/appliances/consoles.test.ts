// A console gets only what was written for it, and none of its errors reads as an answer.
import { expect, test } from 'vitest'
import { inspectTarget } from '../../../../../app/targets/inspect.ts'
import { requireReachable } from '../../../../../app/targets/reachable.ts'
import type { Access } from '../../../../../harness/access.ts'
import type { FaultContext } from '../../../../../harness/fault.ts'
import type { CustomFault } from '../../../../../harness/faults/custom/parameters.ts'
import { whyImpossible, whyNotReady } from '../../../../../harness/faults/custom/readiness.ts'
import { AfterBoot } from '../../../../../harness/leases/after-boot.ts'
import { readBoot } from '../../../../../harness/leases/boot.ts'
import { runFor, shellOn } from '../../../../../harness/own-commands.ts'
import { readSource, runSource, type SourceOptions } from '../../../../../harness/source.ts'
import { killServiceKind } from '../../../../../harness/systems/generic/faults/kill-service.ts'
import { stopNodeKind } from '../../../../../harness/systems/generic/faults/stop-node.ts'
import { askAbout, askNode } from '../../../../../harness/systems/generic/on-nodes.ts'
import { SamplerSession } from '../../../../../harness/systems/generic/sampler/session.ts'
import { NodeWatch } from '../../../../../harness/systems/generic/sampler/watch.ts'
import { source } from '../../../../../harness/target/keys/source.ts'
import { startClock } from '../../../../../harness/time/clock.ts'
import { untilEnd } from '../../../../until-end.ts'
import { accessWith, consoleOf, password, passwordRef, startAppliance, targetWith } from './appliance.ts'
import { healUnarmed, injectUnarmed } from '../../../../../harness/faults/custom/unarmed.ts'

const command = 'show ha | include active'
const onNodes = {
  isPrimary: { command, expect: 'active', absent: ['passive', 'HA is not running'] },
  healthCheck: { command, expect: 'in sync' },
  replicatesFrom: { command, extract: String.raw`from (\S+)` },
}
const { replicatesFrom: _, ...status } = onNodes

function onA(access: Access): SourceOptions & FaultContext {
  return { access, node: 'a', called: 'do', signal: untilEnd(), lease: 'l', deadlineMs: 1000, armed: () => undefined }
}

test('checking, calibrating and sampling type nothing but the commands of the file', async () => {
  using a = await startAppliance(() => 'active, in sync\nv8')
  using b = await startAppliance(() => 'passive, in sync, from a.example.com\nv8')
  await using access = accessWith([consoleOf(a), consoleOf(b, { entry: 'cli' })], {
    onNodes: { ...onNodes, stop: 'halt', start: 'resume', afterBoot: 'resume' },
    versionCommand: { command, extract: String.raw`v(\d)` },
    checks: { sync: { command, expect: 'in sync' } },
    inSync: { release: { command, only: '^v' } },
  })
  const signal = untilEnd()
  await requireReachable(access.target, { power: false, signal })
  const findings = await inspectTarget(access.target, { found: () => undefined, signal })
  expect(findings.filter(({ works }) => !works)).toEqual([])
  expect(findings.map(({ told }) => told)).toEqual(
    expect.arrayContaining(['8', 'not run now: halt', expect.stringContaining('less evidence')]),
  )
  expect(await readBoot(access, 'a', signal)).toBeUndefined()
  for (const script of [
    () => runFor('a', 'stop', 'halt', { access, signal }),
    () => shellOn(access, 'a').run('date'),
    () => new SamplerSession(access, 'a', '/record').open(() => undefined, signal),
  ])
    await expect(script()).rejects.toThrow('a has no Unix shell')
  expect(() => access.root('a')).toThrow('no root shell')
  expect(new Set([...a.received, ...b.received.splice(0)])).toEqual(new Set([command, 'exec cli']))

  const samples: Record<string, unknown> = {}
  new NodeWatch(access, 'b', '/record', {
    clock: startClock(),
    signal,
    emit: one => void (samples[one.probe] = one.value),
  }).tick([], false)
  await expect
    .poll(() => samples, { timeout: 10_000 })
    .toMatchObject({ word: { holds: false, whole: true }, upstream: { kind: 'node', name: 'a' } })
  expect(b.received).toEqual(['exec cli', command])
})

test('only a text of the file decides the role, and all samples share one session', async () => {
  let shown = ''
  using a = await startAppliance(() => shown)
  await using access = accessWith([consoleOf(a, { errors: '^E42' })], { onNodes: status })
  for (const [text, holds, whole] of [
    ['active, in sync', true, true],
    ['active, in sync\nUsage: 45 %\nfailure-timeout=60\nError: 0\nFailed Actions:', true, true],
    ['passive', false, false],
    ['Error: HA is not running', false, false],
    ['active, in sync\nError: the peer is silent', true, false],
    ['Error: cannot tell if active or in sync', null, false],
    ['', null, false],
    ['The system is busy', null, null],
    [`Unknown command: ${command}`, null, null],
    ["   ^\n% Invalid input detected at '^' marker.", null, null],
    ['E42 passive in sync', null, null],
  ] as const) {
    shown = text
    expect([text, await askNode(access, 'a', untilEnd())]).toEqual([text, { holds, whole }])
  }
  expect(a.sessions).toBe(1)
})

test('pages are turned, and leave no trace', async () => {
  using a = await startAppliance(async (_line, terminal) => {
    await terminal.ask('one\n --More-- ')
    await terminal.ask(`${'\b'.repeat(9)}         ${'\b'.repeat(9)}two\n\u001b[7m---(more 50%)---\u001b[m`)
    return '\r                \rthree'
  })
  await using access = accessWith([consoleOf(a)])
  expect((await readSource('list', onA(access))).value).toBe('one\ntwo\nthree')
  expect(a.received).toEqual(['list', ' ', ' '])
})

test('a stop answers its questions, is proven, and is healed from JSON, also twice', async () => {
  let runs = true
  using a = await startAppliance(async (line, terminal) => {
    if (line === command) return runs ? 'active' : 'Error: HA is not running'
    if (line === 'resume' && runs) return 'Error: nothing to do'
    runs = line === 'resume' || (await terminal.ask('Are you sure? [y/N] ')) !== 'y'
    return runs ? '' : `\ngot ${await terminal.ask('\nPassword: ')}`
  })
  await using access = accessWith([consoleOf(a)], { onNodes: status })
  const stop = source.parse({
    command: 'halt $HAYWIRE_NODE',
    answers: { 'are you sure': 'y', 'Password:': passwordRef },
  })
  const stored = JSON.stringify(await stopNodeKind.prepare?.({ stop, start: 'resume' }, 'a', onA(access)))
  const fault = [JSON.parse(stored), 'a', onA(access)] as const
  expect(stored).not.toContain(password)
  expect(await stopNodeKind.inject(...fault)).toBe('got …')
  expect(await stopNodeKind.prove(...fault)).toMatchObject({ proven: true })
  await stopNodeKind.heal(...fault)
  expect(await stopNodeKind.heal(...fault)).toBe('a is already running')
  expect(a.received.filter(line => line !== command)).toEqual(['halt a', 'y', password, 'resume', 'resume'])
})

test("a standby's role does not prove its stop", async () => {
  using a = await startAppliance(() => 'passive, in sync')
  await using access = accessWith([consoleOf(a)], { onNodes: status })
  expect(await stopNodeKind.prepare?.({ stop: 'halt', start: 'resume' }, 'a', onA(access))).toMatchObject({
    provenByHealth: true,
  })
})

test.for([
  ['Error: ACL 100 is in use', 'open', false],
  ['ACL 100 wird bereits verwendet', 'open', false],
  ['Error: ACL 100 is in use', 'blocked', true],
  ['Error: ACL 100 is in use', 'half blocked', true],
] as const)('after %j, a fault leaves the port %s, and its undo runs: %s', async ([message, state, isUndone]) => {
  const replies: Record<string, string> = { 'acl add 100': message, 'acl apply 100': '', 'acl delete 100': '' }
  using a = await startAppliance(line => replies[line] ?? `Port: ${state}`)
  await using access = accessWith([consoleOf(a)])
  const [prove, proveUndone] = ['blocked', 'open'].map(equals => ({
    command: 'show',
    field: ['Port'],
    equals,
    timeout: '9s',
  }))
  const inject = { command: 'acl add 100\nacl apply 100', timeout: '9s' }
  const commands = { inject, undo: { command: 'acl delete 100', timeout: '9s' }, prove, proveUndone }
  const context = { ...onA(access), unproven: 'failed' }
  const aimed = { fault: { commands, timeoutMs: 200 } as CustomFault, node: 'a', context }
  await Promise.allSettled([injectUnarmed(aimed)])
  expect([await healUnarmed(aimed), a.received.includes('acl delete 100')]).toEqual(
    isUndone ? [undefined, true] : ['not needed', false],
  )
})

const byText = { field: undefined, equals: undefined }

test.for([
  [{}, 'showed Action: permit, which `undo` might delete. If `undo` restores that value, add `noneOf: ["permit"]`'],
  [{ noneOf: ['permit'] }, 'ready'],
  [{ ...byText, expect: ['Action: deny'] }, 'so it may have something that `undo` would delete or overwrite'],
  [{ ...byText, expect: ['Action: deny'], absent: ['Action: permit'] }, 'ready'],
] as const)('a fault whose proof, with %j, finds a rule that is already there: %s', async ([keys, said]) => {
  using a = await startAppliance(() => 'Action: permit')
  await using access = accessWith([consoleOf(a)])
  const prove = { command: 'show acl 100', field: ['Action'], equals: 'deny', ...keys }
  const commands = {
    inject: { command: 'add' },
    undo: { command: 'delete' },
    prove,
    proveUndone: { ...prove, negated: true },
  }
  const fault = { commands, timeoutMs: 9000 } as CustomFault
  expect((await whyNotReady(fault, 'a', onA(access))) ?? 'ready').toContain(said)
})

test('a missing text does not prove a fault, because an error message lacks it too', () => {
  const target = targetWith([{ ssh: 'admin@127.0.0.1', console: { prompt: '>' } }])
  const whyNot = (prove: object) => whyImpossible({ commands: { prove } } as CustomFault, 'a', target)
  expect(whyNot({ command, absent: ['up'] })).toContain('`prove` needs `expect`')
  expect(whyNot({ command, expect: ['down'] })).toBeUndefined()
})

test('a rejected password is never typed again', async () => {
  using a = await startAppliance((_line, terminal) => terminal.ask('Password: ').then(() => '\nAccess denied'))
  await using access = accessWith([consoleOf(a, { answers: { Password: passwordRef } })])
  await expect(runSource('enable', onA(access))).rejects.toThrow('Access denied')
  await expect(runSource('enable', onA(access))).rejects.toThrow('has rejected the answer')
  expect(a.received).toEqual(['enable', password, 'enable'])
})

test('lines are typed up to the first error, and their mode ends with them', async () => {
  using a = await startAppliance((line, terminal) => {
    if (line === 'configure') terminal.prompt = 'fw(config)# '
    return line === 'port 99' ? '% No port 99' : `in ${terminal.prompt}mode`
  })
  await using access = accessWith([consoleOf(a)])
  await expect(runSource('configure\nport 99\nshutdown', onA(access))).rejects.toThrow(
    'printed an error: "% No port 99"',
  )
  expect((await readSource('mode', onA(access))).value).toBe('in fw> mode')
  await expect(runSource('add $HAYWIRE_X', { ...onA(access), variables: { HAYWIRE_X: 'x\nreload' } })).rejects.toThrow(
    'not typed',
  )
  expect(a.received).toEqual(['configure', 'port 99', 'mode'])
})

test('a command that ends the session succeeds only by its expected text, and is not repeated', async () => {
  using a = await startAppliance((_line, terminal) => {
    const never = terminal.ask('Rebooting now\n')
    terminal.close()
    return never
  })
  await using access = accessWith([consoleOf(a)])
  await expect(runSource('reboot', onA(access))).rejects.toThrow('exited before')
  expect(await runSource({ command: 'reboot', expect: ['Rebooting'] }, onA(access))).toBe('Rebooting now')
  expect(a.received).toEqual(['reboot', 'reboot'])
})

test('nothing is typed at a question that the file does not answer', async () => {
  using a = await startAppliance((line, terminal) => (line === 'erase' ? terminal.ask('Erase all? ') : 'fine'))
  await using access = accessWith([consoleOf(a)])
  await readSource('yes', onA(access))
  await expect(readSource({ command: 'erase', timeout: '1s' }, onA(access))).rejects.toThrow('within 1 s')
  expect((await readSource('yes', onA(access))).value).toBe('fine')
  expect(a.sessions).toBe(2)
})

test('Windows gets each command unwrapped, and an unknown one is no "no"', async () => {
  let answer: [number, string] = [0, 'Owner : a\r\n']
  using a = await startAppliance(
    () => '',
    () => answer,
  )
  const isPrimary = `if ($env:X -ne '$HAYWIRE_NODE') { exit 1 }`
  await using access = accessWith([{ ssh: a.ssh, unwrapped: true }], { onNodes: { isPrimary } })
  expect(await askNode(access, 'a', untilEnd())).toEqual({ holds: true })
  expect(a.received).toEqual([`exec if ($env:X -ne 'a') { exit 1 }`])
  expect((await readSource('owner', onA(access))).output.text).toBe('Owner : a\n')
  answer = [1, '']
  expect(await askNode(access, 'a', untilEnd())).toEqual({ holds: false })
  answer = [1, "'x' is not recognized as an internal or external command,\r\n"]
  expect(await askNode(access, 'a', untilEnd())).toEqual({ holds: null })
})

test('only silence or a known role means that a node has no upstream', async () => {
  let shown = ''
  using a = await startAppliance(() => shown)
  await using access = accessWith([consoleOf(a)], { onNodes: status })
  const asking = { about: 'upstream', name: 'replicatesFrom', signal: untilEnd(), timeoutMs: 10_000 } as const
  const codes: unknown[] = []
  for (shown of ['from b', 'active', 'passive', '', 'The system is busy'])
    codes.push((await askAbout(access, 'a', onNodes.replicatesFrom, { ...asking, reads: new Map() })).code)
  expect(codes).toEqual([0, 0, 0, 0, 125])
})

test.for([
  ['onNodes.start', { start: 'resume €' }, undefined],
  ['onNodes.start', { start: { command: 'resume', answers: { Currency: '€' } } }, undefined],
  ['onNodes.afterBoot', { afterBoot: 'resume €' }, undefined],
  ['nodes.0.onNodes.start', {}, { stop: 'halt', start: 'resume €' }],
] as const)('checking finds that %s cannot be typed, although it does not run it: %j', async ([key, shared, own]) => {
  using a = await startAppliance(() => 'active, in sync')
  const target = targetWith([{ ...consoleOf(a, { encoding: 'latin1' }), ...(own && { onNodes: own }) }], {
    onNodes: { ...status, stop: 'halt', start: 'resume', ...shared },
  })
  const findings = await inspectTarget(target, { found: () => undefined, signal: untilEnd() })
  expect(findings.filter(({ works }) => !works).map(({ told }) => told)).toEqual([
    `\`${key}\` cannot be typed on a, because the console's encoding latin1 lacks "€"`,
  ])
})

test('no fault is injected if the command that ends it cannot be typed', async () => {
  using a = await startAppliance(() => 'active, in sync')
  const start = 'resume €'
  await using access = accessWith([consoleOf(a, { encoding: 'latin1' })], { onNodes: { ...status, afterBoot: start } })
  await expect(stopNodeKind.prepare?.({ stop: 'halt', start }, 'a', onA(access))).rejects.toThrow(
    '`start` cannot be typed',
  )
  await expect(killServiceKind.prepare?.({ start } as never, 'a', onA(access))).rejects.toThrow(
    '`start` cannot be typed',
  )
  await expect(new AfterBoot({ access } as never).begin(untilEnd())).rejects.toThrow('`afterBoot` cannot be typed')
  const fault = { commands: { inject: { command: 'halt' }, undo: { command: start } } } as CustomFault
  expect(await whyNotReady(fault, 'a', onA(access))).toContain('`undo` cannot be typed')
  expect(a.received).toEqual([])
})

test('a node with its own action need not be able to type the shared one', async () => {
  using a = await startAppliance(() => 'active, in sync')
  const node = { ...consoleOf(a, { encoding: 'latin1' }), onNodes: { stop: 'halt', start: 'resume' } }
  const target = targetWith([node], { onNodes: { ...status, stop: 'halt', start: 'resume €' } })
  const findings = await inspectTarget(target, { found: () => undefined, signal: untilEnd() })
  expect(findings.filter(({ works }) => !works)).toEqual([])
})
