// A stand-in for virsh with one domain, whose state is a file beside it: the driver is run as it is.
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { openPower, powerCan, powerSchema } from '../../../../harness/access/power/index.ts'
import { untilEnd } from '../../../until-end.ts'

/** Knows what virsh does: states are translated, and an order that does not fit the state is refused. */
const virsh = `#!/bin/sh
cd "$(dirname "$0")" || exit 1
echo "$@" >> calls
[ "$LC_ALL" = C ] || { echo laufend; exit 0; }
[ "$1 $2 $3 $5" = "--quiet --connect test:///default --domain" ] || { echo "error: what is $*?" >&2; exit 1; }
[ "$6" = vm-1 ] || { printf "error: failed to get domain '%s'\\n" "$6" >&2; exit 1; }
state=$(cat state)
case "$4 $state" in
  "domstate "*) echo "$state"; echo;;
  "dominfo "*) printf 'Name:           vm-1\\nPersistent:     %s\\n' "$(cat persistent)";;
  "destroy shut off"|"suspend shut off") echo 'error: Requested operation is not valid: domain is not running' >&2; exit 1;;
  "destroy "*) echo 'shut off' > state;;
  "start shut off") echo running > state;;
  "start "*) echo 'error: Domain is already active' >&2; exit 1;;
  "suspend "*) echo paused > state;;
  "resume paused") echo running > state;;
  *) exit 3;;
esac
`

function hypervisor(state: string, { persistent = 'yes' } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-virsh-'))
  writeFileSync(join(folder, 'virsh'), virsh, { mode: 0o755 })
  writeFileSync(join(folder, 'state'), `${state}\n`)
  writeFileSync(join(folder, 'persistent'), persistent)
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`)
  vi.stubEnv('LC_ALL', 'de_DE.UTF-8')
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  return {
    become(state: string) {
      // At once: virsh may be reading it.
      writeFileSync(join(folder, 'next'), `${state}\n`)
      renameSync(join(folder, 'next'), join(folder, 'state'))
    },
    state: () => readFileSync(join(folder, 'state'), 'utf8').trim(),
    /** without the questions for the state */
    orders: () =>
      [...readFileSync(join(folder, 'calls'), 'utf8').matchAll(/default (\S+)/g)]
        .map(([, order]) => order)
        .filter(order => !['domstate', 'dominfo'].includes(order ?? '')),
  }
}

const settings = powerSchema.parse({
  driver: 'libvirt',
  uri: 'qemu:///system',
  domains: { 'node-1': { domain: 'vm-1', uri: 'test:///default' }, 'node-2': 'vm-2' },
})

/** The same by commands of the user's own, as people write them. */
const virshTo = (order: string) => `virsh --quiet --connect test:///default ${order} --domain vm-1`
const commands = powerSchema.parse({
  driver: 'commands',
  status: virshTo('domstate'),
  on: virshTo('start'),
  off: virshTo('destroy'),
  freezer: { status: virshTo('domstate'), freeze: virshTo('suspend'), thaw: virshTo('resume') },
})

test.each([
  ['running', 'on', false],
  ['idle', 'on', false],
  ['paused', 'on', true],
  ['in shutdown', 'on', false],
  ['pmsuspended', 'on', false],
  ['shut off', 'off', false],
  ['crashed', 'off', false],
])('a domain that is %s', async (state, power, frozen) => {
  hypervisor(state)
  for (const driver of [settings, commands]) {
    const { status, freezer } = openPower(driver, 'node-1')
    expect([await status(untilEnd()), await freezer?.frozen(untilEnd())]).toEqual([power, frozen])
  }
})

test('a refusal by virsh is ignored only if the domain already has the wanted state', async () => {
  const host = hypervisor('running')
  const { on, off, freezer } = openPower(commands, 'node-1')
  await on(untilEnd())
  await freezer?.thaw(untilEnd())
  await off(untilEnd())
  await off(untilEnd())
  expect([host.state(), host.orders()]).toEqual(['shut off', ['start', 'resume', 'destroy', 'destroy']])
  await expect(freezer?.freeze(untilEnd())).rejects.toThrow('Requested operation is not valid: domain is not running')
})

test.each([
  ['off', 'running', 'shut off', ['destroy']],
  ['off', 'paused', 'shut off', ['destroy']],
  ['off', 'shut off', 'shut off', []],
  ['on', 'shut off', 'running', ['start']],
  ['on', 'running', 'running', []],
  ['on', 'crashed', 'running', ['destroy', 'start']],
] as const)('switching %s a domain that is %s', async (wanted, before, after, orders) => {
  const host = hypervisor(before)
  await openPower(settings, 'node-1')[wanted](untilEnd())
  expect([host.state(), host.orders()]).toEqual([after, orders])
})

test.each([
  ['the driver', settings, 'libvirt at test:///default with the domain vm-1 of node-1 is a transient domain'],
  ['a command', commands, 'that `virsh --quiet --connect test:///default destroy --domain vm-1` powers off'],
])('a transient domain is not destroyed by %s', async (_what, driver, why) => {
  const host = hypervisor('running', { persistent: 'no' })
  const power = openPower(driver, 'node-1')
  await expect(power.requireReturn?.(untilEnd())).rejects.toThrow(why)
  await expect(power.off(untilEnd())).rejects.toThrow('powering it off would delete it. Define it first')
  expect([host.state(), host.orders()]).toEqual(['running', []])
})

test('a compound off command is not turned into a query', () => {
  for (const off of ['./pdu off', 'virsh destroy vm-1; virsh undefine vm-1', 'virsh destroy vm-1 | logger'])
    expect(openPower({ ...commands, off }, 'node-1').requireReturn).toBeUndefined()
})

test('a domain that shuts down is started once it is off', async () => {
  const host = hypervisor('in shutdown')
  const on = openPower(settings, 'node-1').on(untilEnd())
  setTimeout(() => host.become('shut off'), 300)
  await on
  expect([host.state(), host.orders()]).toEqual(['running', ['start']])
})

test('a domain is frozen and thawed, also twice', async () => {
  const host = hypervisor('running')
  expect(powerCan(settings, 'freezer')).toBe(true)
  const { freezer } = openPower(settings, 'node-1')
  await freezer?.freeze(untilEnd())
  await freezer?.freeze(untilEnd())
  expect(host.state()).toBe('paused')
  await freezer?.thaw(untilEnd())
  await freezer?.thaw(untilEnd())
  expect([host.state(), host.orders()]).toEqual(['running', ['suspend', 'resume']])
})

test('each failure gives its reason', async () => {
  hypervisor('shut off')
  await expect(openPower(settings, 'node-1').freezer?.freeze(untilEnd())).rejects.toThrow(
    'libvirt at test:///default with the domain vm-1 of node-1: virsh suspend exited with 1: Requested operation is not valid: domain is not running',
  )
  const other = { ...settings, domains: { 'node-1': { domain: 'vm-3', uri: 'test:///default' } } }
  await expect(openPower(other, 'node-1').status(untilEnd())).rejects.toThrow(
    "virsh domstate exited with 1: failed to get domain 'vm-3'",
  )
  expect(() => openPower(settings, 'node-3')).toThrow('the power driver names no domain for node-3')
  vi.stubEnv('PATH', '/nowhere')
  await expect(openPower(settings, 'node-1').status(untilEnd())).rejects.toThrow(
    'libvirt at test:///default with the domain vm-1 of node-1 needs the program virsh, which is not on the PATH here',
  )
})
