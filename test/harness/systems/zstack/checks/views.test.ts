// The web UI must show the same host status as the platform's API.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../../harness/check.ts'
import { judgeBy } from '../../../../../harness/checks/judge.ts'
import { consistentStatus } from '../../../../../harness/checks/status/consistent-status.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { health } from '../../../../../harness/systems/zstack/checks/health.ts'
import { views } from '../../../../../harness/systems/zstack/checks/views.ts'
import { every, frame, inOrder } from '../../../checks/small-clusters.ts'

const nodes = ['nfs-1', 'nfs-2', 'nfs-3']
const until = 90

/** The web UI shows the last host as disconnected until the given time. The platform never does. */
function judged(disconnectedUntilS: number, console: object = {}): unknown {
  const hosts = (t: number) =>
    nodes.map(node => ({
      node,
      state: 'Enabled',
      status: node === 'nfs-3' && t < disconnectedUntilS * 1000 ? 'Disconnected' : 'Connected',
    }))
  const sample = (t: number, probe: string, value: unknown, node?: string): HistoryEvent =>
    ({ t, type: 'sample', probe, tookMs: 10, value, ...(node ? { node } : { from: 'harness' }) }) as HistoryEvent
  const history = inOrder([
    ...frame({ nodes, faults: [], until, promises: ['views-agree'], bounds: { viewsAgreeMs: 30_000 } }),
    ...nodes.flatMap(node => [
      ...every(3000, until, t =>
        sample(t, 'console', { runsOn: ['nfs-1'], services: nodes, alive: nodes, hostIo: 'done.', ...console }, node),
      ),
      ...every(500, until, t => sample(t, 'flight', { copies: node === 'nfs-1' ? 1 : 0 }, node)),
    ]),
    ...every(2000, until, t => sample(t, 'platform', { haEnabled: true, vms: [], hosts: hosts(Infinity) })),
    ...every(10_000, until, t => sample(t, 'web-ui', { hosts: hosts(t) })),
  ])
  return scenariosOf(history).flatMap(view =>
    judgeBy([consistentStatus(views)], view).map(({ verdict, why }) => `${verdict}: ${why}`),
  )
}

test('a host that is disconnected in the web UI but connected in the API', () => {
  expect([judged(15), judged(80)]).toMatchInlineSnapshot(`
    [
      [
        "pass: consoles and nodes agree on where the management VM runs and which nodes are alive; none lagged longer than 30 s (statusLag)",
      ],
      [
        "fail: expected all views to agree on whether the host nfs-3 is connected within 30 s (statusLag); the platform said Connected while the web UI said Disconnected, for 65.99 s, from 2.21 s to 68.2 s (before any fault)",
      ],
    ]
  `)
})

test('members that are unreadable are no agreement, and those that are not checked are left out', () => {
  expect(judged(0, { alive: null, without: { alive: 'unreadable' } })).toEqual([
    expect.stringMatching(/^unknown: Haywire could not read the Consul members on nfs-1/),
  ])
  expect(judged(0, { alive: null, without: { alive: 'not checked' } })).toEqual([expect.stringMatching(/^pass/)])
})

test.for([
  ['unreadable', ['nfs-1'], null],
  ['not checked', ['nfs-1'], undefined],
  ['unreadable', [], 'the console of nfs-1 said that the VM runs on no node'],
] as const)('the health of a sample whose services are %s, with the VM on %j', ([services, runsOn, problem]) => {
  const sample = { runsOn: [...runsOn], services: [], alive: nodes, hostIo: 'done.', without: { services } }
  expect(health.wrongOn?.('nfs-1', sample, nodes.length)).toBe(problem)
})
