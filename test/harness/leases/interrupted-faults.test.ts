// A fault that was interrupted may still take effect. Its undo must come after that, or the node stays down.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { AccessError } from '../../../harness/access.ts'
import { powerOffKind } from '../../../harness/faults/node/power-off.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { runFor } from '../../../harness/own-commands.ts'
import { withActionTimeout } from '../../../harness/running-actions.ts'
import { withSources } from '../../../harness/sources/with-sources.ts'
import { stopNode, stopNodeKind } from '../../../harness/systems/generic/faults/stop-node.ts'
import { inSyncChangeKind } from '../../../harness/systems/generic/inspections/change.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { runFiles } from '../../run-files.ts'
import { until, untilEnd } from '../../until-end.ts'

const node = 'primary-node'

function contextFor(access, more = {}) {
  return { access, lease: `of-${process.pid}`, deadlineMs: 60_000, signal: untilEnd(), armed: () => undefined, ...more }
}

/** Heals while the fault's command is still running, and returns what the commands have logged. */
async function healEarly(kind, parametersFor, holds) {
  const log = join(temporaryFolder(), 'log')
  const says = word => `echo ${word} >>${log}`
  const target = { ...memoryTarget, onNodes: { holds: `! grep -qs ${holds} ${log}` } }
  const access = withSources({ target, root: () => localShell })
  const parameters = parametersFor(says)
  const injected = kind.inject(parameters, node, contextFor(access))
  await until(() => existsSync(log))
  await kind.heal(parameters, node, contextFor(access, { unproven: 'interrupted' }))
  await injected
  return readFileSync(log, 'utf8').trim().split('\n')
}

const slowly = says => `${says('demoted')}; sleep 1; ${says('stopped')}`

test.each([
  ['gives up the role first', slowly, 'demoted'],
  ['has its own timeout', says => ({ command: slowly(says), timeout: '20s' }), 'demoted'],
  ['goes on in the background', says => `(${slowly(says)}) >/dev/null 2>&1 &`, 'stopped'],
])('the start waits for a stop that %s', async (_, stop, shownBy) => {
  const parameters = says => ({ stop: stop(says), start: says('started') })
  expect(await healEarly(stopNodeKind, parameters, shownBy)).toEqual(['demoted', 'stopped', 'started'])
})

test('the start waits for a stop that goes on after its timeout', async () => {
  const log = join(temporaryFolder(), 'log')
  const target = { ...memoryTarget, onNodes: { holds: `! grep -qs stopped ${log}` } }
  const access = withSources({ target, root: () => localShell })
  const leases = new Leases({ access, ...runFiles(), kinds: { 'stop-node': stopNodeKind } })
  const stop = { command: `setsid sh -c 'sleep 2; echo stopped >>${log}' & wait`, timeout: '1s' }
  const fault = stopNode(node, { stop, start: `echo started >>${log}` })
  await expect(leases.inject(fault)).rejects.toThrow('timed out after 1 s')
  expect(readFileSync(log, 'utf8')).toBe('stopped\nstarted\n')
})

test("the start waits until a standby's health shows a stop that goes on after its timeout", async () => {
  const log = join(temporaryFolder(), 'log')
  const target = { ...memoryTarget, onNodes: { holds: 'false', whole: `! grep -qs stopped ${log}` } }
  const access = withSources({ target, root: () => localShell })
  const leases = new Leases({ access, ...runFiles(), kinds: { 'stop-node': stopNodeKind } })
  const stop = { command: `setsid sh -c 'sleep 2; echo stopped >>${log}' & wait`, timeout: '1s' }
  const fault = stopNode(node, { stop, start: `echo started >>${log}` })
  await expect(leases.inject(fault)).rejects.toThrow('timed out after 1 s')
  expect(readFileSync(log, 'utf8')).toBe('stopped\nstarted\n')
})

test('a command that outlasts the wait gets its undo, but is not healed until it has ended', async () => {
  const [log, end] = ['log', 'end'].map(name => join(temporaryFolder(), name))
  const access = withSources({ target: { ...memoryTarget, onNodes: { holds: 'false' } }, root: () => localShell })
  const stubborn = `trap "" TERM; touch ${log}; until [ -e ${end} ]; do sleep 0.1; done; echo stopped >>${log}`
  const command = `sh -c '${stubborn}'; echo done`
  const parameters = { stop: { command, timeout: '1s' }, start: `echo started >>${log}` }
  const injected = stopNodeKind.inject(parameters, node, contextFor(access)).catch(() => undefined)
  await until(() => existsSync(log))
  const heal = () => stopNodeKind.heal(parameters, node, contextFor(access, { unproven: 'interrupted' }))
  const first = await heal().catch(error => error.message)
  writeFileSync(end, '')
  await injected
  await heal()
  expect(first).toMatch(/^its command has outlasted its timeout on primary-node, and may take effect after the undo/)
  expect(readFileSync(log, 'utf8')).toBe('started\nstopped\nstarted\n')
})

test.each([
  ['GNU', undefined],
  ['BusyBox', 'busybox'],
])("an action's timeout waits for a child in its own process group, with %s", async (_, box) => {
  const folder = temporaryFolder()
  if (box) writeFileSync(join(folder, 'timeout'), `#!/bin/sh\nexec ${box} timeout "$@"\n`, { mode: 0o755 })
  const script = withActionTimeout(`timeout 20 sh -c 'sleep 2; echo late'; echo unreached`, 1)
  const { code, stdout } = await localShell.run(`PATH=${folder}:$PATH; { ${script}; } >${folder}/out; code=$?
cat ${folder}/out; exit $code`)
  expect({ code, stdout }).toEqual({ code: 124, stdout: 'late\n' })
})

test('a plain command that hangs ends at its timeout', async () => {
  const pid = join(temporaryFolder(), 'pid')
  const access = new MemoryCluster({ root: localShell, target: { ...memoryTarget, onNodes: {} } })
  const options = { access, signal: untilEnd(), limitMs: 1000 }
  await expect(runFor(node, 'stop', `echo $$ >${pid}; sleep 100`, options)).rejects.toThrow()
  await until(() => !existsSync(`/proc/${readFileSync(pid, 'utf8').trim()}/cwd`))
})

test('the undo of a change waits for its `do`', async () => {
  const change = says => ({ item: 'licence', do: slowly(says), undo: says('undone') })
  expect(await healEarly(inSyncChangeKind, change, 'never')).toEqual(['demoted', 'stopped', 'undone'])
})

test('a node whose shell went down with the stop is still started from the test host', async () => {
  const started = join(temporaryFolder(), 'started')
  const target = { ...memoryTarget, onNodes: { holds: { clientCommand: 'false' } } }
  const run = () => Promise.reject(new AccessError('unreachable', 'no route'))
  const access = withSources({ target, root: () => ({ run }) })
  const parameters = { stop: 'halt', start: { clientCommand: `touch ${started}` } }
  await stopNodeKind.heal(parameters, node, contextFor(access, { unproven: 'interrupted' }))
  expect(existsSync(started)).toBe(true)
})

test('`pkill -f` in a stop does not find the process that marks it', async () => {
  const access = new MemoryCluster({ root: localShell, target: { ...memoryTarget, onNodes: {} } })
  const stop = `! grep -sa 'haywire-action[-]' /proc/$PPID/cmdline | grep -qa my-service`
  await expect(stopNodeKind.inject({ stop, start: ':' }, node, contextFor(access))).resolves.toBe('')
})

test('the power comes on after a late power-off', async () => {
  const access = new MemoryCluster()
  const healed = powerOffKind.heal({}, node, contextFor(access, { unproven: 'interrupted' }))
  setTimeout(() => void access.power(node).off(untilEnd()), 200)
  await healed
  expect(access.done).toEqual([`${node}: power off`, `${node}: power on`])
})
