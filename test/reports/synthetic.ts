// Synthetic runs with realistic sample rates for testing reports: a failover and failback, with each kind of result.
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { deflateSync, crc32 } from 'node:zlib'
import type { HistoryEvent, Outcome } from '../../harness/history/history.ts'
import type { RunFile } from '../../reports/run-file.ts'

export type Kind = 'pass' | 'fail' | 'inconclusive'

export interface Synthetic {
  events: HistoryEvent[]
  run: RunFile
  /** relative path → content */
  files: Record<string, string | Buffer>
}

type Without<E> = E extends HistoryEvent ? Omit<E, 't'> : never

const nodes = ['primary-node', 'secondary-node'] as const
type Node = (typeof nodes)[number]
const addresses = {
  'primary-node': { public: '10.88.0.5', heartbeat: '10.89.0.4' },
  'secondary-node': { public: '10.88.0.10', heartbeat: '10.89.0.5' },
}
const other = (node: Node): Node => (node === 'primary-node' ? 'secondary-node' : 'primary-node')

/** One or more scenarios of two minutes each: HA stopped on the active server, started again, and the same way back. */
export function synthetic(
  kind: Kind,
  { scenarios = 1, hostile = false }: { scenarios?: number; hostile?: boolean } = {},
): Synthetic {
  const random = generator(kind.length * 1000 + scenarios)
  const events: HistoryEvent[] = []
  const files: Synthetic['files'] = {}
  const startUtc = '2026-11-20T14:25:08.000Z'
  const limits = {
    outageMs: 30_000,
    writeStallMs: 30_000,
    viewsAgreeMs: 15_000,
    convergenceMs: 60_000,
    giveUpMs: 5000,
    takeOverMs: 8000,
    loadPerSecond: 5,
  }
  events.push({
    t: 0,
    type: 'run',
    run: `20261120T142508Z-${kind}`,
    seed: 4711,
    bounds: {},
    clock: { monotonicNs: '1', utc: startUtc },
    target: {
      name: 'ssm-twin',
      system: 'ssm',
      twin: true,
      vip: '10.88.0.12',
      nodes: nodes.map(name => ({ name, addresses: addresses[name] })),
    },
  })
  const results: RunFile['scenarios'] = []
  const outages: RunFile['outages'] = []
  for (let index = 0; index < scenarios; index += 1) {
    const from = 1200 + index * 121_000
    const bad = index === 0 ? kind : 'pass'
    const id = index === 0 ? 'ssm/failover-and-failback' : `ssm/power-loss-hands-over-${index}`
    const title =
      index === 0
        ? 'HA stopped on the active server hands over, and back, and no account is lost'
        : 'the standby takes over when the active server loses power'
    const why = oneScenario({ events, files, outages, from, bad, id, title, random, bounds: limits, hostile })
    results.push({
      id,
      title,
      verdict: bad,
      covers: ['SSM-02', 'SSM-08', 'SSM-09', 'SSM-11', 'SSM-12', 'SSM-13', 'SSM-14', 'SSM-23', 'SSM-24', 'SSM-26'],
      why,
    })
  }
  events.sort((a, b) => a.t - b.t)
  const exitCode = { pass: 0, fail: 1, inconclusive: 4 }[kind]
  const run: RunFile = {
    verdict: kind,
    exitCode,
    run: `20261120T142508Z-${kind}`,
    target: 'ssm-twin',
    seed: 4711,
    startedAt: startUtc,
    endedAt: '2026-11-20T14:27:10.000Z',
    versions: {
      haywire: '0.1.0',
      commit: '4f2c1ab',
      product: 'SSM On-Prem 8-202105 (twin)',
      node: 'v24.21.0',
      engine: 'Docker 20.10.24',
      chromium: '156.0.7204.49',
      kernel: '6.18.5',
    },
    scenarios: results,
    outages,
    again: 'npx haywire run ssm/failover-and-failback --target ssm-twin',
  }
  return { events, run, files }
}

/** Writes it as a run's folder. */
export function writeSynthetic(folder: string, { events, run, files }: Synthetic): void {
  mkdirSync(folder, { recursive: true })
  writeFileSync(
    join(folder, 'history.jsonl'),
    events.map(({ t, ...rest }) => `${JSON.stringify({ t: Number(t.toFixed(3)), ...rest })}\n`).join(''),
  )
  writeFileSync(join(folder, 'run.json'), `${JSON.stringify(run, null, 2)}\n`)
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
}

interface Making {
  events: HistoryEvent[]
  files: Synthetic['files']
  outages: RunFile['outages']
  from: number
  bad: Kind
  id: string
  title: string
  random: () => number
  bounds: Record<string, number>
  hostile: boolean
}

function oneScenario({ events, files, outages, from, bad, id, title, random, bounds, hostile }: Making): string {
  const at = (t: number, event: Without<HistoryEvent>): void => {
    events.push({ t: from + t, ...event } as HistoryEvent)
  }
  const checks = [
    'one-active-at-a-time',
    'no-acknowledged-account-lost',
    'outage-shorter-than-bound',
    'writes-stall-shorter-than-bound',
    'replication-runs-from-active-to-standby',
    'views-agree',
    'every-fault-proven-and-healed',
    'nothing-left-behind',
    'load-high-enough',
    'no-automatic-failback',
    'vip-announced-after-takeover',
    'cluster-converges',
    'console-as-documented',
    'gui-as-documented',
  ]
  at(0, {
    type: 'scenario',
    scenario: id,
    phase: 'begin',
    title,
    promises: checks,
    covers: ['SSM-02', 'SSM-08', 'SSM-09', 'SSM-11', 'SSM-12', 'SSM-13', 'SSM-14', 'SSM-23', 'SSM-24', 'SSM-26'],
    bounds,
    boundSources: {
      outageMs: 'stop 20 s + promote 5 s + VIP 1 s, and slack',
      writeStallMs: 'as the outage',
      viewsAgreeMs: 'monitor 10 s + page 2 s, and slack',
      convergenceMs: 'rejoin with pg_basebackup, 40 s seen',
      giveUpMs: 'T1',
      takeOverMs: 'T2',
      loadPerSecond: 'half of what the client asks for',
    },
  })
  // VIP down between these: failover, failback
  const gaps: [number, number, Node][] = [
    [30_000, 34_312, 'primary-node'],
    [78_000, 80_904, 'secondary-node'],
  ]
  const ownerAt = (t: number): Node | null => {
    if (gaps.some(([start, end]) => t >= start && t < end)) return null
    return t < 30_000 || t >= 80_904 ? 'primary-node' : 'secondary-node'
  }
  for (const where of ['harness', 'client']) {
    for (let t = 5; t < 120_000; t += 10) {
      const owner = ownerAt(t)
      const slipMs = random() < 0.01 ? random() * 6 : random() * 0.4
      const hiccup = random() < 0.0005
      const slow = 0.18 + random() * 0.3 + (random() < 0.02 ? random() * 8 : 0)
      const error = random() < 0.7 ? 'timeout' : random() < 0.5 ? 'unreachable' : 'refused'
      at(t + slipMs, {
        type: 'sample',
        probe: 'vip-tcp',
        from: where,
        slipMs: Number(slipMs.toFixed(3)),
        ...(owner && !hiccup
          ? { value: { connected: true }, tookMs: Number(slow.toFixed(3)) }
          : owner
            ? { value: { connected: true }, tookMs: 80 + random() * 90 }
            : { error, tookMs: error === 'timeout' ? 250 : 1 }),
      })
    }
    for (let t = 40; t < 120_000; t += 200) {
      const owner = ownerAt(t - 300) && ownerAt(t)
      at(t, {
        type: 'sample',
        probe: 'vip-https',
        from: where,
        ...(owner
          ? { value: { status: 200, server: owner }, tookMs: 4 + random() * 6 }
          : { error: random() < 0.5 ? 'timeout' : 'http 503', tookMs: 900 }),
      })
    }
  }
  const down: [number, number, Node][] = [
    [29_000, 52_000, 'primary-node'],
    [77_000, 98_000, 'secondary-node'],
  ]
  for (const node of nodes) {
    const isDown = (t: number): boolean => down.some(([start, end, who]) => who === node && t >= start && t < end)
    for (let t = 20; t < 120_000; t += 100) {
      const owner = ownerAt(t)
      const split = bad === 'fail' && node === 'primary-node' && t > 34_000 && t < 38_000
      const role = isDown(t) && !split ? 'down' : owner === node || split ? 'primary' : 'standby'
      at(t, {
        type: 'sample',
        probe: 'flight',
        node,
        value: {
          vip: owner === node || split,
          web: owner === node,
          role,
          writable: role === 'primary',
          quorate: role !== 'down',
          members: role === 'down' ? null : isDown(t) ? 1 : 2,
        },
      })
    }
    for (let t = 70; t < 120_000; t += 250) {
      const owner = ownerAt(t)
      if (isDown(t)) at(t, { type: 'sample', probe: 'sql', node, error: 'refused' })
      else
        at(t, {
          type: 'sample',
          probe: 'sql',
          node,
          value: {
            inRecovery: owner !== node,
            readOnly: owner !== node,
            timeline: t > 80_904 ? 4 : t > 34_000 ? 3 : 2,
            lsn: '0/7079718',
            syncNames: '',
            senders:
              owner === node
                ? [{ clientAddr: addresses[other(node)].heartbeat, state: 'streaming', syncState: 'sync' }]
                : [],
            receiver: null,
          },
        })
    }
  }
  for (let t = 500; t < 120_000; t += 2000) {
    const degraded = (t > 35_000 && t < 56_000) || (t > 81_500 && t < 101_000)
    if (ownerAt(t))
      at(t, {
        type: 'sample',
        probe: 'gui',
        from: 'harness',
        value: {
          cluster: degraded ? 'Degraded' : 'Normal',
          message: '',
          heartbeat: degraded ? 'Disconnected' : 'Connected',
          vip: '10.88.0.12',
        },
      })
    else at(t, { type: 'sample', probe: 'gui', from: 'harness', error: 'unreachable' })
  }
  for (let t = 0; t < 120_000; t += 1000)
    at(t, { type: 'sample', probe: 'host', from: 'harness', value: { lateMs: 0.4 + random(), load: 1.1 } })
  const names: string[] = []
  let op = 0
  for (let client = 1; client <= 2; client += 1) {
    for (let t = 200 * client; t < 115_000;) {
      op += 1
      const name = `hw-${String(op + Math.round(from / 1000) * 1000).padStart(6, '0')}`
      const who = `accounts-${client}`
      at(t, { type: 'op', id: op, client: who, f: 'create', value: name, phase: 'invoke' })
      const owner = ownerAt(t)
      const took = owner ? 8 + random() * 14 : 1000
      if (owner) {
        names.push(name)
        at(t + took, { type: 'op', id: op, client: who, f: 'create', value: name, phase: 'ok', node: owner })
      } else
        at(t + took, {
          type: 'op',
          id: op,
          client: who,
          f: 'create',
          value: name,
          phase: random() < 0.5 ? 'info' : 'fail',
          error: random() < 0.5 ? 'timeout' : 'refused',
        })
      t += took + 90 + random() * 30
    }
  }
  const lost = bad === 'fail' ? names.slice(210, 213) : []
  at(117_000, { type: 'op', id: 999_999, client: 'accounts-1', f: 'read', value: null, phase: 'invoke' })
  at(117_300, {
    type: 'op',
    id: 999_999,
    client: 'accounts-1',
    f: 'read',
    value: names.filter(name => !lost.includes(name)),
    phase: 'ok',
    node: 'vip',
  })

  let step = 0
  const stepOf = (
    t: number,
    took: number,
    stage: string,
    what: string,
    more: {
      check?: string
      rows?: string[]
      expected?: string
      observed?: string
      outcome?: Outcome
      text?: string
      page?: 'Normal' | 'Degraded'
    } = {},
  ): void => {
    step += 1
    const { text, page, ...said } = more
    const name = `${id}#${step}`
    const folder = `evidence/${id.replace('/', '-')}`
    const evidence = [
      ...(text === undefined
        ? []
        : [{ title: what, path: `${folder}/${String(step).padStart(2, '0')}-console.txt`, contentType: 'text/plain' }]),
      ...(page === undefined
        ? []
        : [
            {
              title: 'High Availability Status',
              path: `${folder}/${String(step).padStart(2, '0')}-page.png`,
              contentType: 'image/png',
            },
          ]),
    ]
    if (text !== undefined) files[`${folder}/${String(step).padStart(2, '0')}-console.txt`] = text
    if (page !== undefined)
      files[`${folder}/${String(step).padStart(2, '0')}-page.png`] = page === 'Normal' ? normalPage : degradedPage
    const { observed: _seen, outcome: _outcome, ...begin } = said
    at(t, { type: 'step', step: name, phase: 'begin', title: what, stage, ...begin })
    at(t + took, {
      type: 'step',
      step: name,
      phase: 'end',
      title: what,
      stage,
      ...said,
      ...(evidence.length > 0 ? { evidence } : {}),
    })
  }
  const nasty = hostile
    ? '\u001B]0;owned\u0007\u001B[31m<script>alert(1)</script><img src=x onerror=alert(2)>\u202E\u0000'
    : ''
  stepOf(400, 1200, 'steady', 'ha_status on primary-node', {
    check: 'console-as-documented',
    rows: ['SSM-08'],
    expected: 'cluster running, replication.role master, replication.peer.name secondary-node',
    observed: 'cluster running, replication.role master, replication.peer.name secondary-node (after 1180 ms)',
    outcome: 'pass',
    text: master('secondary-node') + nasty,
    page: 'Normal',
  })
  stepOf(1800, 1100, 'steady', 'ha_status on secondary-node', {
    check: 'console-as-documented',
    rows: ['SSM-09'],
    expected: 'cluster running, replication.role slave, replication.peer.name primary-node',
    observed: `cluster running, replication.role slave, replication.peer.name primary-node (after 1090 ms)${nasty}`,
    outcome: 'pass',
    text: slave('primary-node'),
  })
  stepOf(3000, 900, 'steady', 'High Availability Status at the VIP', {
    check: 'gui-as-documented',
    rows: ['SSM-02'],
    expected: 'cluster Normal, heartbeat Connected, active.node primary-node, standby.node secondary-node',
    observed:
      'cluster Normal, heartbeat Connected, active.node primary-node, standby.node secondary-node (after 812 ms)',
    outcome: 'pass',
    page: 'Normal',
  })
  stepOf(28_900, 3100, 'fault', 'ha_cluster_stop on primary-node', {})
  stepOf(32_100, 40, 'observe', 'ha_cluster_stop on primary-node prints what the document shows', {
    check: 'console-as-documented',
    rows: ['SSM-11'],
    expected: '/Stopping Cluster \\(pacemaker\\)\\.\\.\\.\\s+Stopping Cluster \\(corosync\\)\\.\\.\\./',
    observed: '"Stopping Cluster (pacemaker)...\\n\\nStopping Cluster (corosync)...\\n"',
    outcome: 'pass',
    text: 'Last login: Fri Nov 20 14:25:37 2026 from 10.88.0.1\n>> ha_cluster_stop\nStopping Cluster (pacemaker)...\n\nStopping Cluster (corosync)...\n>> ',
  })
  stepOf(32_200, 2400, 'observe', 'the VIP is served by secondary-node', {
    check: 'gui-as-documented',
    rows: ['SSM-12'],
    expected: 'https://10.88.0.12 answered by secondary-node',
    observed: '200 from secondary-node (after 2395 ms)',
    outcome: 'pass',
  })
  stepOf(
    34_700,
    3000,
    'observe',
    'High Availability Status at the VIP',
    bad === 'fail'
      ? {
          check: 'gui-as-documented',
          rows: ['SSM-13', 'SSM-14'],
          expected: 'cluster Degraded, heartbeat Disconnected, standby.state Degraded',
          observed:
            'not within 30s: High Availability Status at the VIP\n  0 ms – 30 s: cluster Normal, heartbeat Connected',
          outcome: 'fail',
          page: 'Normal',
          text: master('primary-node'),
        }
      : {
          check: 'gui-as-documented',
          rows: ['SSM-13', 'SSM-14'],
          expected: 'cluster Degraded, heartbeat Disconnected, standby.state Degraded',
          observed: 'cluster Degraded, heartbeat Disconnected, standby.state Degraded (after 2814 ms)',
          outcome: 'pass',
          page: 'Degraded',
          text: master('primary-node'),
        },
  )
  stepOf(48_000, 4000, 'heal', 'ha_cluster_start on primary-node', {})
  stepOf(52_500, 5000, 'settle', 'High Availability Status at the VIP', {
    check: 'gui-as-documented',
    rows: ['SSM-23'],
    expected: 'cluster Normal, active.node secondary-node',
    observed: 'cluster Normal, active.node secondary-node (after 4610 ms)',
    outcome: 'pass',
    page: 'Normal',
  })
  stepOf(58_000, 10_000, 'settle', 'roles stay: no automatic failback', {
    check: 'no-automatic-failback',
    rows: ['SSM-23'],
    expected: 'active secondary-node',
    observed: 'active secondary-node (after 10000 ms)',
    outcome: 'pass',
  })
  stepOf(70_000, 2000, 'settle', 'Accounts lists TEST', {
    check: 'gui-as-documented',
    rows: ['SSM-24'],
    expected: 'TEST: Active',
    observed: 'TEST: Active (after 1903 ms)',
    outcome: 'pass',
    page: 'Normal',
  })
  stepOf(76_900, 3000, 'fault', 'ha_cluster_stop on secondary-node', {})
  stepOf(
    80_000,
    1500,
    'observe',
    'the VIP is served by primary-node',
    bad === 'inconclusive'
      ? {
          check: 'gui-as-documented',
          rows: ['SSM-26'],
          expected: 'https://10.88.0.12 answered by primary-node',
          observed: 'SSH to secondary-node hung: no answer within 20 s',
          outcome: 'unknown',
        }
      : {
          check: 'gui-as-documented',
          rows: ['SSM-26'],
          expected: 'https://10.88.0.12 answered by primary-node',
          observed: '200 from primary-node (after 1204 ms)',
          outcome: 'pass',
        },
  )
  stepOf(94_000, 4000, 'heal', 'ha_cluster_start on secondary-node', {})
  stepOf(99_000, 3000, 'settle', 'ha_status on primary-node', {
    check: 'console-as-documented',
    rows: ['SSM-08'],
    expected: 'replication.role master, toStandby [state streaming]',
    observed: 'replication.role master, toStandby [state streaming] (after 2903 ms)',
    outcome: 'pass',
    text: master('secondary-node'),
    page: 'Normal',
  })
  const fault = (faultId: string, node: Node, phases: [number, number, number?, number?]): void => {
    const [requested, proven, healed, provenHealed] = phases
    at(requested, {
      type: 'fault',
      id: faultId,
      fault: 'ha-stop',
      node,
      phase: 'requested',
      detail: `HA stopped on ${node}`,
    })
    if (!(bad === 'inconclusive' && node === 'secondary-node'))
      at(proven, {
        type: 'fault',
        id: faultId,
        fault: 'ha-stop',
        node,
        phase: 'proven',
        detail: `pacemaker and corosync are gone from ${node}'s process list; crm_node -l: not running`,
      })
    if (healed !== undefined)
      at(healed, {
        type: 'fault',
        id: faultId,
        fault: 'ha-stop',
        node,
        phase: 'healed',
        detail: 'ha_cluster_start returned 0',
      })
    if (provenHealed !== undefined)
      at(provenHealed, {
        type: 'fault',
        id: faultId,
        fault: 'ha-stop',
        node,
        phase: 'proven-healed',
        detail: `${node} is a member again; its walreceiver is streaming`,
      })
  }
  const first = `lease-1${from > 2000 ? `-${from}` : ''}`
  const second = `lease-2${from > 2000 ? `-${from}` : ''}`
  fault(first, 'primary-node', [28_950, 31_980, 51_900, 56_300])
  fault(second, 'secondary-node', [76_950, 79_940, 97_900, 101_200])
  outages.push(
    {
      fault: 'ha-stop',
      node: 'primary-node',
      id: first,
      ms: 4312,
      errorMs: 14,
      from: from + 30_000,
      to: from + 34_312,
      seenBy: 'vip-tcp from client',
    },
    {
      fault: 'ha-stop',
      node: 'secondary-node',
      id: second,
      ms: 2904,
      errorMs: 11,
      from: from + 78_000,
      to: from + 80_904,
      seenBy: 'vip-tcp from harness',
    },
  )
  at(120_000, { type: 'scenario', scenario: id, phase: 'end' })
  const why: Record<string, [Outcome, string, number[]]> = {}
  if (bad === 'fail') {
    why['one-active-at-a-time'] = [
      'fail',
      'expected one active server at every moment; primary-node and secondary-node both held the VIP and were writable for 3.69 s from 35.5 s on (flight record), since ha-stop of primary-node at 30.15 s',
      [from + 34_312, from + 38_000],
    ]
    why['no-acknowledged-account-lost'] = [
      'fail',
      `expected every acknowledged account at the end; ${lost.join(', ')} were acknowledged by secondary-node and are not there any more`,
      [from + 117_300],
    ]
    why['gui-as-documented'] = [
      'fail',
      'High Availability Status at the VIP: expected cluster Degraded; observed cluster Normal for 30 s',
      [from + 37_700],
    ]
  }
  if (bad === 'inconclusive') {
    why['every-fault-proven-and-healed'] = [
      'unknown',
      'ha-stop of secondary-node was requested at 78.15 s and never proven, so nothing after it can be blamed on it',
      [from + 76_950],
    ]
    why['gui-as-documented'] = [
      'unknown',
      'the VIP is served by primary-node: SSH to secondary-node hung',
      [from + 81_500],
    ]
  }
  for (const check of checks) {
    const [verdict, reason, moments] = why[check] ?? ['pass', passes[check] ?? 'as promised at every look', []]
    events.push({ t: from + 120_500, type: 'verdict', scenario: id, check, verdict, why: reason, at: moments })
  }
  return Object.values(why).map(([, reason]) => reason)[0] ?? ''
}

const passes: Record<string, string> = {
  'one-active-at-a-time': 'of 2400 flight records none shows two servers that hold the VIP or take writes',
  'no-acknowledged-account-lost': 'all acknowledged accounts were read back, through the VIP and from both databases',
  'outage-shorter-than-bound': 'longest outage 4.31 s ± 14 ms, bound 30 s: 86 % left',
  'writes-stall-shorter-than-bound': 'longest time without an acknowledgement 4.6 s, bound 30 s',
  'load-high-enough': '14.8 acknowledged per second; 5 are needed',
}

function master(peer: Node): string {
  return `Last login: Fri Nov 20 14:25:11 2026 from 10.88.0.1
>> ha_status
Cluster name: ssm-ha
Cluster Summary:
  * Stack: corosync Current DC: ${other(peer)} (version 2.1.5-a3f44794f94) - partition with quorum 2 nodes configured 4
  * resource instances configured

Node List:
  * Online: [ primary-node secondary-node ]

PCSD Status:
  primary-node: Online
  secondary-node: Online

Daemon Status:
  corosync: active/enabled
  pacemaker: active/enabled
  pcsd: active/enabled
=====
Database Replication Status:
=====
Database is currently the replication master - Replicating to ${peer} (${addresses[peer].public})

Replication to slave:
 client_addr |         backend_start         |   state   | write_lag | flush_lag | replay_lag
-------------+-------------------------------+-----------+-----------+-----------+------------
 ${addresses[peer].heartbeat}   | 2026-11-20 14:24:02.628722+00 | streaming |         0 |         0 |          0
(1 row)

>> `
}

function slave(peer: Node): string {
  return `>> ha_status
PCSD Status:
  primary-node: Online
  secondary-node: Online
=====
Database Replication Status:
=====
Database is currently the replication slave - Replicating from ${peer} (${addresses[peer].public})

Replication from master:
 pg_last_xlog_replay_location
------------------------------
 0/7079718
(1 row)

>> `
}

function generator(seed: number): () => number {
  let state = seed >>> 0 || 1
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return state / 2 ** 32
  }
}

const normalPage = picture([31, 138, 76])
const degradedPage = picture([214, 150, 20])

/** A PNG that looks like a page from afar: a bar on top, a tile in that colour. */
function picture([red, green, blue]: [number, number, number]): Buffer {
  const width = 640
  const height = 400
  const rows = Buffer.alloc((width * 3 + 1) * height, 255)
  for (let y = 0; y < height; y += 1) {
    rows[y * (width * 3 + 1)] = 0
    for (let x = 0; x < width; x += 1) {
      const pixel =
        y < 48
          ? [24, 47, 84]
          : y > 90 && y < 190 && x > 60 && x < 580
            ? [red, green, blue]
            : y > 230 && y < 340 && x % 290 > 60
              ? [222, 230, 240]
              : [248, 249, 251]
      rows.set(pixel, y * (width * 3 + 1) + 1 + x * 3)
    }
  }
  const header = Buffer.alloc(13)
  header.writeUInt32BE(width, 0)
  header.writeUInt32BE(height, 4)
  header.set([8, 2, 0, 0, 0], 8)
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', header),
    chunk('IDAT', deflateSync(rows)),
    chunk('IEND', Buffer.alloc(0)),
  ])
}

function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data])
  const length = Buffer.alloc(4)
  length.writeUInt32BE(data.length)
  const sum = Buffer.alloc(4)
  sum.writeUInt32BE(crc32(body))
  return Buffer.concat([length, body, sum])
}
