// Peers of an Expressway cluster: every one serves at its own endpoint, none is the only primary, and the configuration of
// the first is copied to the others in a cycle.
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { audits, every, frame, inOrder, worldOf, type Fault, type Machine } from './small-clusters.ts'

interface Peer extends Machine {
  /** the configuration that it has, by the number of its last change */
  has: number
}

export type Peers = Record<string, Peer>

export interface PeerStory {
  scenario: string
  peers: number
  promises: string[]
  faults: Fault[]
  changes: { t: number; set: (peers: Peers) => Peers }[]
  /** seconds */
  until: number
}

export const peer =
  (name: string, set: Partial<Peer>) =>
  (peers: Peers): Peers => ({ ...peers, [name]: { ...peers[name]!, ...set } })

const checks = [
  'no-acknowledged-setting-lost',
  'outage-shorter-than-bound',
  'recovery-interrupts-nobody',
  'no-read-refused-in-service',
  'views-agree',
  'cluster-converges',
  'every-fault-proven-and-healed',
  'nothing-left-behind',
  'logs-tell-no-bad-news',
]

/** The last peer loses power and comes back; the others go on. */
export const peerLost = (peers: number): PeerStory => ({
  scenario: `power loss of one of ${peers}`,
  peers,
  promises: peers > 1 ? [...checks, 'reads-see-no-gap'] : checks,
  faults: [{ fault: 'power-off', effect: 'off', node: `peer-${peers}`, from: 10, to: 30 }],
  changes: [
    { t: 10.02, set: peer(`peer-${peers}`, { on: false }) },
    { t: 34, set: peer(`peer-${peers}`, { on: true }) },
  ],
  until: 60,
})

/** Two peers do not hear each other; clients reach both all the time. */
export const cutApart: PeerStory = {
  scenario: 'two peers cut apart',
  peers: 2,
  promises: [...checks, 'reads-see-no-gap'],
  faults: [{ fault: 'isolate', effect: 'cut-apart', node: 'peer-2', from: 10, to: 30 }],
  changes: [
    { t: 10.02, set: peer('peer-2', { reachable: false }) },
    { t: 30, set: peer('peer-2', { reachable: true }) },
  ],
  until: 60,
}

const limits = {
  outageMs: 15_000,
  recoveryGapMs: 1500,
  readGapMs: 1500,
  viewsAgreeMs: 10_000,
  convergenceMs: 25_000,
}

export function tellPeers({ peers, promises, faults, changes, until }: PeerStory): HistoryEvent[] {
  const names = Array.from({ length: peers }, (_, index) => `peer-${index + 1}`)
  const at = worldOf<Peers>(
    Object.fromEntries(names.map(name => [name, { on: true, reachable: true, has: 1 }])),
    changes,
  )
  /** whom that peer hears: itself, and whoever hears it */
  const hears = (t: number, name: string): string[] =>
    names.filter(other => other === name || [name, other].every(one => at(t)[one]!.on && at(t)[one]!.reachable))
  const sample = (t: number, probe: string, node: string, value: object): HistoryEvent => {
    const head = { t, type: 'sample' as const, probe, node, from: 'harness' }
    return at(t)[node]!.on ? { ...head, value, tookMs: 4 } : { ...head, error: 'timeout', tookMs: 250 }
  }
  return inOrder([
    ...frame({ nodes: names, faults, until, promises, bounds: limits }),
    ...names.flatMap(name => [
      ...every(100, until, t => sample(t, 'web-tcp', name, { connected: true })),
      ...every(500, until, t => sample(t, 'web-https', name, { status: 200, server: name })),
      ...every(2000, until, t => sample(t, 'page', name, { active: hears(t, name), has: at(t)[name]!.has })),
      ...every(3000, until, t => sample(t, 'console', name, { active: hears(t, name), has: at(t)[name]!.has })),
    ]),
    ...audits(names, until, { peers: names }),
    ...settings(names, until),
  ])
}

/** Three settings made on the first peer, and read back on every one. */
function settings(names: string[], until: number): HistoryEvent[] {
  const made = ['dns', 'ntp', 'zone']
  const op = { type: 'op' as const, client: 'settings-1' }
  return [
    ...made.flatMap((value, id): HistoryEvent[] => [
      { ...op, t: 1000 * (id + 1), id, f: 'set', value, phase: 'invoke' },
      { ...op, t: 1000 * (id + 1) + 40, id, f: 'set', value, phase: 'ok', node: 'peer-1' },
    ]),
    ...names.flatMap((node, index): HistoryEvent[] => [
      { ...op, t: until * 1000 + 10 * index, id: 9 + index, f: 'get', value: null, phase: 'invoke', node },
      { ...op, t: until * 1000 + 10 * index + 5, id: 9 + index, f: 'get', value: made, phase: 'ok', node },
    ]),
  ]
}
