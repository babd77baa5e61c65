// A user's fault: mistakes in its definition, and what its commands do on a node.
import { describe, expect, test } from 'vitest'
import { defineFault, type FaultDefinition } from '../../../harness/custom/define-fault.ts'
import { customKind, type FaultCommands } from '../../../harness/faults/custom.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import { faultContract } from '../faults/contract.ts'
import { inject, noSandbox, sandbox, type Sandbox } from '../faults/sandbox.ts'
import { runFiles } from '../../run-files.ts'

const commands: FaultCommands = {
  inject: 'touch /run/broken',
  prove: 'test -e /run/broken',
  undo: 'rm -f /run/broken',
  proveUndone: 'test ! -e /run/broken',
}
const definition: FaultDefinition = { name: 'break-it', description: 'It is broken.', commands, timeout: '5s' }
const changed = (own: Partial<FaultCommands>, more: Partial<FaultDefinition> = {}) =>
  defineFault({ ...definition, commands: { ...commands, ...own }, ...more })('primary-node')
const files = (node: Sandbox): Promise<string> => node.sh('ls /run | grep "broken\\|haywire" || :')

test.each([
  [{ name: 'power-off' }, '"power-off": `name` is taken by a built-in fault; choose another name'],
  [{ name: 'Break It' }, '"Break It": `name` must be lowercase words joined by hyphens, such as "my-name"'],
  [
    { description: undefined },
    '"break-it": `description` is missing; it must be one sentence that says what the fault does',
  ],
  [
    { commands: undefined },
    '"break-it": `commands` is missing; it must be four shell commands: inject, prove, undo and proveUndone',
  ],
  [{ commands: 'reboot' }, '"break-it": `commands` must be an object with the fields inject, prove, undo, proveUndone'],
  [
    { commands: { ...commands, undo: ' ' } },
    '"break-it": `commands.undo` must be a shell command that removes the fault',
  ],
  [
    { commands: { ...commands, heal: ':' } },
    '"break-it": `commands` has no field `heal`; its fields are inject, prove, undo, proveUndone',
  ],
  [{ effect: 'hurt' }, '"break-it": `effect` must be one of degraded, stopped, partitioned, isolated, down, none'],
  [{ timeout: 30 }, `"break-it": \`timeout\` must be a duration from '1s' to '180min'`],
  [{ timeout: '181min' }, `"break-it": \`timeout\` must be a duration from '1s' to '180min'`],
])('the mistake %j is refused with its field', (mistake, message) => {
  expect(() => defineFault({ ...definition, ...mistake } as never)).toThrow(new TypeError(`defineFault ${message}`))
})

test('commands that are built from arguments are validated when the fault is made', () => {
  const make = defineFault({ ...definition, commands: (undo: string) => ({ ...commands, undo }) })
  expect(make({ name: 'web-1' }, 'true').title).toBe('break-it true on web-1')
  expect(() => make('web-1', '')).toThrow('`commands.undo` must be a shell command')
  expect(() => make(Promise.resolve() as never, 'true')).toThrow('break-it: the first argument must be a node')
})

let contractNode: Sandbox
faultContract({
  title: 'in a sandbox',
  kind: customKind,
  skip: noSandbox || undefined,
  ready: async () => void (contractNode = await sandbox()),
  open: async () => ({
    access: contractNode.access,
    fault: changed({}),
    inForce: async () => (await files(contractNode)).includes('broken'),
  }),
})

describe.skipIf(noSandbox)(`on a node${noSandbox}`, () => {
  test('the journal names its module, and the history has its name and description', async () => {
    const node = await sandbox()
    const run = runFiles()
    await (await inject(node.access, customKind, changed({}, { effect: 'stopped' }), run)).heal()
    expect(run.journal.read().leases[0]?.fault.parameters).toMatchObject({ commands, module: import.meta.filename })
    expect(run.faults()[0]).toMatchObject({ fault: 'break-it', description: 'It is broken.', effect: 'stopped' })
    expect(await files(node)).toBe('')
  })

  test.each([
    [{ prove: 'true' }, 'not injected: `prove` already exits 0 on primary-node'],
    [
      { proveUndone: 'echo no; false' },
      'not injected: `proveUndone` exited 1 on primary-node: no. It must exit 0 before',
    ],
    [{ undo: 'rm "/run/broken' }, /not injected: `undo` exited 2 on primary-node: .*Syntax error/],
    [
      { inject: 'touch /run/broken; false; true' },
      'not proven, so the result is inconclusive: primary-node: `inject` exited 1',
    ],
    [{ inject: 'true' }, 'not proven, so the result is inconclusive: after 5 s, `prove` exited'],
  ])('with %j it is not proven, and nothing is left', async (own, message) => {
    const node = await sandbox()
    await expect(inject(node.access, customKind, changed(own))).rejects.toThrow(message)
    expect(await files(node)).toBe('')
  })

  test.for(['false', 'true'])('if `inject` is `%s` and no proof changes, `undo` does not run', async command => {
    const node = await sandbox()
    await node.sh('touch /run/of-the-user')
    const fault = changed({ inject: command, undo: 'rm /run/of-the-user' }, { timeout: '1s' })
    await expect(inject(node.access, customKind, fault)).rejects.toThrow('not proven')
    expect([await node.sh('ls /run/of-the-user'), await files(node)]).toEqual(['/run/of-the-user', ''])
  })

  test('an undo that exits 0 but leaves the fault is no heal', async () => {
    const node = await sandbox()
    const lease = await inject(node.access, customKind, changed({ undo: 'true' }))
    await expect(lease.heal()).rejects.toThrow('is not healed: it was undone, but could not be proven gone')
  })

  test('after a failed undo, the printed manual undo works and the next heal accepts it', async () => {
    const node = await sandbox()
    const run = runFiles()
    await inject(node.access, customKind, changed({ undo: "test -e '/run/fixed'\nrm /run/broken" }), run)
    const healing = { ...run, access: node.access, kinds: faultKinds, by: 'heal' as const }
    const [left = ''] = (await healRun(healing)).left
    expect(left).toContain(`is not healed: \`undo\` exited 1 on primary-node (defined in ${import.meta.filename})`)
    await node.sh(`touch /run/fixed; ${left.split('by hand: as root on primary-node: ')[1]}`)
    expect(await healRun(healing)).toEqual({ healed: [expect.stringContaining('break-it on primary-node')], left: [] })
  })

  test('it is undone after a reboot has removed the armed undo but not the fault', async () => {
    const node = await sandbox()
    const lease = await inject(node.access, customKind, changed({}))
    await node.sh('rm /run/haywire-*')
    await lease.heal()
    expect(await files(node)).toBe('')
  })

  test('the node undoes it by itself at the deadline', async () => {
    const node = await sandbox()
    const context = { access: node.access, lease: 'a1', deadlineMs: 3000, signal: new AbortController().signal }
    const fault = changed({ undo: 'mv /run/broken /run/undone' })
    await faultKinds.custom?.inject(fault.parameters, fault.node, { ...context, armed: () => undefined })
    await expect.poll(() => node.sh('ls /run'), { timeout: 30_000 }).toMatch(/^undone$/m)
  })

  test.each([
    [false, [expect.stringContaining('it may have ended before it was healed (`prove` exited 1 on primary-node)')]],
    [true, []],
  ])('it ends early, with mayEndByItself: %s', async (mayEndByItself, lapsed) => {
    const node = await sandbox()
    const leases = new Leases({ access: node.access, ...runFiles(), kinds: faultKinds })
    await leases.inject(changed({}, { mayEndByItself }))
    await node.sh('rm /run/broken')
    expect(await leases.healAll()).toEqual({ left: [], lapsed })
  })
})
