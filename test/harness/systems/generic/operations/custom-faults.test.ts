// The faults that a target file defines as commands: how they are read, tried, injected and healed.
import { describe, expect, test } from 'vitest'
import { undoFile } from '../../../../../harness/faults/armed-undo.ts'
import { customKind } from '../../../../../harness/faults/custom.ts'
import { switchover, targetFault, targetFaultNames } from '../../../../../harness/systems/generic/operations/faults.ts'
import { tryFault } from '../../../../../harness/systems/generic/operations/trials.ts'
import { inject, noSandbox, sandbox } from '../../../faults/sandbox.ts'
import { targetWith } from '../endpoint-target.ts'

const read = (faults: string) =>
  targetWith('web: "http://127.0.0.1/"', 'onNodes: { isPrimary: test ! -e /run/standby }', `faults: { ${faults} }`)
const maintenance = `maintenance: { do: 'echo $HAYWIRE_NODE > /run/m', prove: test -e /run/m, undo: rm -f /run/m }`

test.each([
  ['pause: { do: a, undo: b }', 'needs `prove`, a command that exits 0 while the fault is in effect'],
  ['pause: { do: a, prove: b }', 'needs `undo`, a command that removes the fault'],
  ['power-off: { do: a, prove: b, undo: c }', 'is the name of a built-in fault; choose another'],
  ['my_fault: { do: a, prove: b, undo: c }', 'must be named with lowercase words and hyphens'],
])('%s is refused', (faults, message) => {
  expect(() => read(faults)).toThrow(message)
})

test('a switchover may be a single command, in any letter case, and is not among the other faults', () => {
  const target = read(`Switchover: hand-over, ${maintenance}`)
  expect(target.faults?.switchover).toEqual({ do: 'hand-over' })
  expect(targetFaultNames({ target })).toEqual(['maintenance'])
  expect(() => targetFault('constructor', 'n1', { target })).toThrow('its faults are: switchover, maintenance')
})

describe.skipIf(noSandbox)(`on a node${noSandbox}`, () => {
  const signal = new AbortController().signal
  const moving = `do: 'echo $HAYWIRE_CANDIDATE_ADDRESS | tee /run/standby /run/moved', undo: mv /run/moved /run/cleared`

  test('a fault gets the name of its node, and is undone', async () => {
    const target = read(maintenance)
    const node = await sandbox(target)
    const lease = await inject(node.access, customKind, targetFault('maintenance', 'n1', { target }))
    expect(await node.sh('cat /run/m')).toBe('n1')
    await lease.heal()
    expect(await node.sh('ls /run/m 2>/dev/null || echo gone')).toBe('gone')
  })

  test('a switchover gets its candidate, and its undo runs even after a reboot has disarmed it', async () => {
    const target = read(`switchover: { ${moving}, proveUndone: test ! -e /run/moved }`)
    const node = await sandbox(target)
    const lease = await inject(node.access, customKind, switchover('n1', 'n1', { target }))
    expect(await node.sh('cat /run/standby; rm /run/haywire-*')).toBe('127.0.0.1')
    await lease.heal()
    expect(await node.sh('ls /run/cleared')).toBe('/run/cleared')
  })

  test('the undo of a switchover needs its own proof', async () => {
    const { access } = await sandbox(read(`switchover: { ${moving} }`))
    await expect(tryFault('switchover', access as never, signal)).rejects.toThrow('Add `proveUndone`')
  })

  test.for([
    ['grep -q active /run/account', '', 'which `undo` might delete. Add `proveUndone`'],
    ['grep -q active /run/account', 'proveUndone: test ! -e /run/account', 'It must exit 0 before the fault'],
  ])('the proof %s with %j does not let `undo` delete a locked account', async ([prove, more, why]) => {
    const fault = `do: echo active > /run/account, prove: ${prove}, undo: rm /run/account, ${more}`
    const target = read(`account: { ${fault} }`)
    const { access, sh } = await sandbox(target)
    await sh('echo locked > /run/account')
    await expect(inject(access, customKind, targetFault('account', 'n1', { target }))).rejects.toThrow(why)
    expect(await sh('cat /run/account')).toBe('locked')
  })

  const elsewhere = 'prove: { command: cat /run/m, expect: made }, proveUndone: { command: cat /run/m, expect: own }'
  const here = 'prove: grep -q made /run/m, proveUndone: grep -q own /run/m'
  test.for([
    ['exit 1', here, 'own'],
    ['exit 0', here, 'own'],
    ['echo half > /run/m; exit 1', here, 'undone'],
    ['echo made > /run/m', here, 'undone'],
    ['exit 1', elsewhere, 'own'],
    ['echo made > /run/m', elsewhere, 'undone'],
  ])('after `%s`, with %s, the timer leaves %s', async ([action, proofs, left]) => {
    const target = read(`rule: { do: '${action}', ${proofs}, undo: echo undone > /run/m }`)
    const { access, sh } = await sandbox(target)
    await sh('echo own > /run/m')
    const context = { access, signal, lease: 'a1b2c3d4', deadlineMs: 600_000, armed: () => undefined }
    await customKind.inject(targetFault('rule', 'n1', { target }).parameters, 'n1', context).catch(() => undefined)
    expect(await sh(`sh ${undoFile(context.lease)} > /dev/null; cat /run/m`)).toBe(left)
  })

  test('target check runs neither `do` nor `undo`, and finds a proof that cannot fail', async () => {
    const target = read(`${maintenance}, blind: { do: touch /run/m, prove: 'true', undo: touch /run/m }`)
    const { access, sh } = await sandbox(target)
    await expect(tryFault('maintenance', access as never, signal)).resolves.toContain('its proof fails on n1')
    await expect(tryFault('blind', access as never, signal)).rejects.toThrow('`prove` already exits 0 on n1')
    expect(await sh('ls /run/m 2>/dev/null || echo gone')).toBe('gone')
  })
})
