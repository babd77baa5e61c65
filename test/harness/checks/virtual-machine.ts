// Three nodes and one management VM, as ZStack has them: exactly one node runs it, and a minority runs none. GUI and API
// are endpoints at the VM's own address.
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { audits, every, frame, inOrder, worldOf, type Fault, type Machine } from './small-clusters.ts'

export const nodes = ['node-1', 'node-2', 'node-3']

interface Node extends Machine {
  /** it runs a copy of the VM */
  runs: boolean
}

export interface World {
  nodes: Record<string, Node>
  /** the copy that answers at the VM's address, by its boot; clients reach none without it */
  answers: string | undefined
  /** a second copy that answers in turn */
  also: string | undefined
}

export interface VmStory {
  scenario: string
  promises: string[]
  faults: Fault[]
  changes: { t: number; set: (world: World) => World }[]
  /** seconds */
  until: number
}

export const node =
  (name: string, set: Partial<Node>) =>
  (world: World): World => ({ ...world, nodes: { ...world.nodes, [name]: { ...world.nodes[name]!, ...set } } })
export const vm =
  (set: Partial<Pick<World, 'answers' | 'also'>>) =>
  (world: World): World => ({ ...world, ...set })

const checks = [
  'one-management-vm-at-a-time',
  'no-acknowledged-zone-lost',
  'outage-shorter-than-bound',
  'recovery-interrupts-nobody',
  'no-read-refused-in-service',
  'writes-stall-shorter-than-bound',
  'no-write-refused-in-service',
  'views-agree',
  'no-automatic-failback',
  'one-start-for-each-fault',
  'what-runs-answers',
  'console-answers-in-time',
  'lost-nodes-are-told',
  'cluster-converges',
  'every-fault-proven-and-healed',
  'nothing-left-behind',
  'logs-tell-no-bad-news',
  'load-high-enough',
]

/** The VM's node loses power; another starts the VM once the lock is free, and the lost one returns without it. */
export const powerLoss: VmStory = {
  scenario: 'power loss of the node that runs the VM',
  promises: checks,
  faults: [{ fault: 'power-off', effect: 'off', node: 'node-1', from: 10, to: 40 }],
  changes: [
    { t: 10.02, set: node('node-1', { on: false, runs: false }) },
    { t: 10.02, set: vm({ answers: undefined }) },
    { t: 21.5, set: node('node-2', { runs: true }) },
    { t: 24, set: vm({ answers: 'boot-2' }) },
    { t: 45, set: node('node-1', { on: true }) },
  ],
  until: 60,
}

/** The VM's node is cut off: it kills its copy before the lock can be free. */
export const isolation: VmStory = {
  scenario: 'isolation of the node that runs the VM',
  promises: [...checks, 'gives-up-before-takeover'],
  faults: [{ fault: 'isolate', effect: 'cut-off', node: 'node-1', from: 10, to: 40 }],
  changes: [
    { t: 10.02, set: node('node-1', { reachable: false }) },
    { t: 10.02, set: vm({ answers: undefined }) },
    { t: 17, set: node('node-1', { runs: false }) },
    { t: 22, set: node('node-2', { runs: true }) },
    { t: 24.5, set: vm({ answers: 'boot-2' }) },
    { t: 39.98, set: node('node-1', { reachable: true }) },
  ],
  until: 60,
}

/** What renews the lock hangs on the VM's node, which is heard all the time: its copy ends nevertheless. */
export const hang: VmStory = {
  scenario: 'hang of the daemon that renews the lock',
  promises: [...checks.filter(name => name !== 'lost-nodes-are-told'), 'gives-up-before-takeover'],
  faults: [{ fault: 'pause-process', effect: 'hurt', node: 'node-1', from: 10, to: 40 }],
  changes: [
    { t: 17, set: world => vm({ answers: undefined })(node('node-1', { runs: false })(world)) },
    { t: 22, set: node('node-2', { runs: true }) },
    { t: 24.5, set: vm({ answers: 'boot-2' }) },
  ],
  until: 60,
}

/** Two nodes lose power, the VM's with them: the last one runs nothing, until a second is back. */
export const twoNodesLost: VmStory = {
  scenario: 'two nodes lost',
  promises: [...checks, 'minority-holds-nothing'],
  faults: [
    { fault: 'power-off', effect: 'off', node: 'node-1', from: 10, to: 90 },
    { fault: 'power-off', effect: 'off', node: 'node-2', from: 11, to: 60 },
  ],
  changes: [
    { t: 10.02, set: node('node-1', { on: false, runs: false }) },
    { t: 10.02, set: vm({ answers: undefined }) },
    { t: 11.02, set: node('node-2', { on: false }) },
    { t: 64, set: node('node-2', { on: true }) },
    { t: 70, set: node('node-3', { runs: true }) },
    { t: 73, set: vm({ answers: 'boot-2' }) },
    { t: 95, set: node('node-1', { on: true }) },
  ],
  until: 110,
}

const limits = {
  outageMs: 25_000,
  recoveryGapMs: 1500,
  writeStallMs: 28_000,
  viewsAgreeMs: 15_000,
  convergenceMs: 25_000,
  loadPerSecond: 3,
  giveUpMs: 8000,
  takeOverMs: 9000,
  startMs: 12_000,
  toldMs: 15_000,
  consoleMs: 5000,
}

export function tellVm(
  { promises, faults, changes, until }: VmStory,
  more: Record<string, number> = {},
): HistoryEvent[] {
  const at = worldOf<World>(
    {
      nodes: Object.fromEntries(nodes.map((name, index) => [name, { on: true, reachable: true, runs: index === 0 }])),
      answers: 'boot-1',
      also: undefined,
    },
    changes,
  )
  let turn = 0
  const endpoint = (name: string): HistoryEvent[] => [
    ...every(50, until, t => {
      const head = { t, type: 'sample' as const, probe: `${name}-tcp`, from: 'harness' }
      return at(t).answers === undefined
        ? { ...head, error: 'timeout', tookMs: 250 }
        : { ...head, value: { connected: true }, tookMs: 1 }
    }),
    ...every(200, until, t => {
      const { answers, also } = at(t)
      const head = { t, type: 'sample' as const, probe: `${name}-http`, from: 'harness' }
      const server = also !== undefined && (turn += 1) % 2 === 0 ? also : answers
      return server === undefined
        ? { ...head, error: 'timeout', tookMs: 1000 }
        : { ...head, value: { status: 200, server }, tookMs: 9 }
    }),
  ]
  return inOrder([
    ...frame({ nodes, faults, until, promises, bounds: { ...limits, ...more } }),
    ...endpoint('gui'),
    ...endpoint('api'),
    ...nodes.flatMap(name => [
      ...every(100, until, t => ({
        t,
        type: 'sample',
        probe: 'flight',
        node: name,
        tookMs: 8,
        value: { holds: at(t).nodes[name]!.runs, copies: at(t).nodes[name]!.runs ? 1 : 0 },
      })).filter(({ t }) => at(t).nodes[name]!.on),
      ...every(3000, until, (t): HistoryEvent => {
        const { on, reachable } = at(t).nodes[name]!
        const seen = nodes.filter(other => at(t).nodes[other]!.on && at(t).nodes[other]!.reachable)
        const head = { t, type: 'sample' as const, probe: 'console', node: name, tookMs: 600 }
        return on && reachable
          ? { ...head, value: { runsOn: seen.filter(other => at(t).nodes[other]!.runs), alive: seen } }
          : { ...head, error: 'timeout' }
      }),
    ]),
    ...audits(nodes, until, { keys: ['zsha/lock'] }),
    ...zones(at, until),
  ])
}

/** One client that makes a zone ten times a second, and reads all of them back in the end. */
function zones(at: (t: number) => World, until: number): HistoryEvent[] {
  const events: HistoryEvent[] = []
  const sure: string[] = []
  let id = 0
  const op = { type: 'op' as const, client: 'zones-1' }
  for (let t = 300; t < until * 1000;) {
    id += 1
    const name = `zone-${id}`
    events.push({ ...op, t, id, f: 'create', value: name, phase: 'invoke' })
    const up = at(t).answers !== undefined && at(t + 15).answers !== undefined
    t += up ? 15 : 2000
    events.push(
      up
        ? { ...op, t, id, f: 'create', value: name, phase: 'ok' }
        : { ...op, t, id, f: 'create', value: name, phase: 'info', error: 'timeout' },
    )
    if (up) sure.push(name)
    t += 85
  }
  const t = until * 1000 + 60
  return [
    ...events,
    { ...op, t, id: 0, f: 'read', value: null, phase: 'invoke', node: 'api' },
    { ...op, t: t + 50, id: 0, f: 'read', value: sure, phase: 'ok', node: 'api' },
  ]
}
