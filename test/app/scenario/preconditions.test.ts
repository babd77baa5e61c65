// What an earlier run left behind is a failed precondition, and the message has the commands that remove it.
import { expect, test } from 'vitest'
import { becomesSteady, resultIfNotStarted } from '../../../app/scenario/may-begin.ts'
import { nodesThatAreOff, sayLeftovers } from '../../../app/scenario/preconditions.ts'
import type { Session } from '../../../app/scenario/session.ts'
import type { Shell } from '../../../harness/access.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { unmetPreconditions } from '../../../harness/systems/generic/inspections/preconditions.ts'
import { trioWith } from '../../harness/systems/generic/trio.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { untilEnd } from '../../until-end.ts'

/** A run on nodes whose survey lists these leftovers. */
function sessionWith(ours: string[]): Session & { access: MemoryCluster } {
  const { folder, history, journal } = runFiles()
  history.append({ type: 'remark', who: 'the test', text: 'the first line' })
  const sections = ['addresses', 'routes', 'room', 'units', 'services', 'files', 'stopped'].map(
    name => `== ${name}\nok\n`,
  )
  const survey = `== ours\n${ours.join('\n')}\n${sections.join('')}`
  const root: Shell = {
    run: async command => ({ code: 0, stdout: command.startsWith('date') ? '1' : survey, stderr: '', tookMs: 1 }),
    stream: () => Promise.reject(new Error('no streams')),
  }
  const residue = { folders: { paths: [], mayChange: [] }, sections: () => ({}), read: () => ({}) }
  const context = { target: memoryTarget, historyPath: `${folder}/history.jsonl`, defects: [] }
  return {
    context,
    history,
    journal,
    system: { residue },
    access: new MemoryCluster({ root }),
    interrupted: untilEnd(),
  } as never
}

test.each([
  [[], undefined],
  [['/var/lib/haywire-flight-earlier'], 'unfit'],
])('a healthy cluster with the leftovers %j: %s', async (ours, verdict) => {
  const scenario = { id: 'ssm/a', title: '', covers: [], bounds: {} } as never as Scenario
  const healthy = { health: async () => ({ value: 'primary-node', satisfied: true, observed: '' }) }
  const result = await becomesSteady(scenario, sessionWith(ours), healthy as never, untilEnd())
  expect(result?.verdict).toBe(verdict)
})

const paused = 'the precondition `it` does not hold: n2 exited 1: It is paused.'
const pausedOnN2 = '[ $HAYWIRE_NODE = n1 ] || { echo It is paused. >&2; exit 1; }'

test.each([
  ['[ "$HAYWIRE_WORKLOAD" ]', true, undefined],
  [pausedOnN2, true, paused],
  [pausedOnN2, false, expect.stringMatching(`^${paused}\n.*\n.*n2 is down$`)],
  ['exit 125', true, 'the precondition `it` could not be checked: n1 and n2 exited 125'],
])('the precondition %j, healthy: %s', async (command, satisfied, why) => {
  const target = trioWith(
    'endpoints: { web: "http://127.0.0.1/" }',
    'clientCommands: { write: a, read: b, remove: c }',
    'workload: { prefix: hw, perSecond: 1, cleanUp: remove }',
    `checks: { it: ${JSON.stringify({ when: 'precondition', command })}, other: { command: exit 1 } }`,
  )
  const session = sessionWith([])
  const access = new MemoryCluster({ root: localShell, target })
  session.system.unmetPreconditions = (_, ...rest) => unmetPreconditions(access as never, ...rest)
  const scenario = { id: 'any/a', title: '', covers: [], bounds: {} } as never as Scenario
  const opened = { health: async () => ({ value: 'n1', satisfied, final: true, observed: 'n2 is down' }) }
  const result = await becomesSteady(scenario, session, opened as never, untilEnd())
  expect([result?.verdict, result?.why]).toEqual([why && 'unfit', why])
  const next = { ...scenario, id: 'any/next', needs: [], promises: [], body: async () => undefined }
  expect(await resultIfNotStarted(next, session)).toEqual(result && { ...result, id: next.id })
})

test('a node that is powered off is named', async () => {
  const session = sessionWith([])
  await session.access.power('secondary-node').off(untilEnd())
  expect(await nodesThatAreOff(session)).toEqual(['secondary-node is powered off: switch it on first'])
})

test('each leftover has its command, an armed undo first, and names stay text', () => {
  const ours = ['inet haywire_0a1b2c3d', '/run/haywire-0a1b2c3d.undo', 'haywire-0a1b2c3d.timer', 'HAYWIRE_0a1b2c3d_OUT']
  const found = [
    { node: 'pm-2', ours: ['/var/lib/haywire-flight-a b;reboot'] },
    { node: 'pm-1', ours },
  ]
  expect(sayLeftovers(found, 'lab')).toMatchInlineSnapshot(`
    "an earlier run of Haywire left inet haywire_0a1b2c3d, /run/haywire-0a1b2c3d.undo, haywire-0a1b2c3d.timer, HAYWIRE_0a1b2c3d_OUT on pm-1; /var/lib/haywire-flight-a b;reboot on pm-2
    Run \`haywire heal 'lab'\` on the machine that made that run, or remove it by hand:
      as root on pm-1: sh '/run/haywire-0a1b2c3d.undo'; nft delete table 'inet' 'haywire_0a1b2c3d'; systemctl stop 'haywire-0a1b2c3d.timer'; systemctl reset-failed 'haywire-0a1b2c3d.timer'; for x in iptables ip6tables; do $x -D OUTPUT -j 'HAYWIRE_0a1b2c3d_OUT'; $x -F 'HAYWIRE_0a1b2c3d_OUT'; $x -X 'HAYWIRE_0a1b2c3d_OUT'; done
      as root on pm-2: rm -rf '/var/lib/haywire-flight-a b;reboot'"
  `)
})
