// Each fact of `ha_status` is judged by itself. A line that may change its meaning makes it unreadable.
import { describe, expect, test } from 'vitest'
import { shows } from '../../../../../harness/scenario/steps/matching.ts'
import { expectDocumented } from '../../../../../harness/systems/ssm/expectations/console.ts'
import { expectStatus } from '../../../../../harness/systems/ssm/expectations/roles.ts'
import { masterCaughtUp, stopped } from '../../../../../harness/systems/ssm/expectations/shown.ts'
import { haStatusFacts } from '../../../../../harness/systems/ssm/facts/ha-status.ts'
import { marked } from '../../../../../harness/systems/ssm/facts/values.ts'
import { parseHaStatus } from '../../../../../harness/systems/ssm/parse/ha-status.ts'
import { unreadableIn } from '../../../../../harness/unreadable.ts'
import { exampleOf, outcomeOf, statusIn, transcript } from './recorded.ts'

const active = transcript('active')
const unreadIn = async (text: string) => unreadableIn(await statusIn(text)).map(({ fact }) => fact?.split('.')[1])

test.for([
  'active',
  'standby',
  'not-enabled',
  'stopped-8-202006',
  'stopped-8-202105',
  'survivor-before-its-promotion',
  'twin-active',
  'twin-failed-action',
  'twin-promoted',
  'twin-rejoined',
  'twin-standby',
  'twin-stopped',
  'twin-survivor',
])('%s has the facts that `haywire parse` finds', async name => {
  expect(await statusIn(transcript(name))).toEqual(parseHaStatus(transcript(name)))
})

test("a stopped server with Pacemaker 2.1.5's further error", async () => {
  const text = transcript('twin-stopped').replace(
    'Error: cluster is not currently running on this node',
    `Error: error running crm_mon, is pacemaker running?
  error: Could not connect to launcher: Connection refused
  crm_mon: Connection to cluster failed: Connection refused`,
  )
  expect(shows(await statusIn(text), stopped).satisfied).toBe(true)
  expect(parseHaStatus(text).cluster).toBe('stopped')
})

const replication = ['role', 'peer', 'peer-address', 'standby-state', 'replay-location']

test.for<[string, string, string[]]>([
  [
    'a second role',
    `${active}Database is currently the replication slave - Replicating from a (10.0.0.1)`,
    ['role', 'peer', 'peer-address'],
  ],
  [
    'a role with a remark',
    active.replace('(10.10.10.10)', '(10.10.10.10), but fenced'),
    ['role', 'peer', 'peer-address'],
  ],
  ['a role against its direction', active.replace('Replicating to', 'Replicating from'), ['role']],
  ['an unknown role', active.replace('replication master', 'replication leader'), ['role']],
  ['an error of psql', `${active}psql: server closed the connection unexpectedly`, replication],
  ['a warning about replication', `WARNING: the replication status is cached\n${active}`, replication],
  ['an unknown state of the standby', active.replace('streaming', 'paused'), ['standby-state']],
  [
    'an unknown state of a server',
    active.replace('secondary-node: Online', 'secondary-node: Online (fenced)'),
    ['online'],
  ],
  ['an unknown state of a daemon', active.replace('pcsd: active', 'pcsd: failed'), ['daemons']],
  ['a table that is cut off', active.slice(0, active.indexOf(' 192.168.1.5 |')), ['standby-state', 'replay-location']],
  ['failed actions in another form', active.replace('PCSD', 'Failed Operations:\n- db died\nPCSD'), ['failed-actions']],
  ['nothing', '', ['cluster', 'online', 'daemons', 'failed-actions']],
])('%s is unreadable', async ([, text, facts]) => {
  expect(await unreadIn(text)).toEqual(facts)
})

describe('a standby that has caught up', () => {
  const addresses: Record<string, string> = { public: '10.10.10.10', heartbeat: '192.168.1.5' }
  const standby = { name: 'secondary-node', address: (network: string) => addresses[network] }
  const lags = '|         0 |         0 |          0'

  test.for([
    ['with empty lags', active.replace(lags, '|   |   |'), 'pass'],
    ['with lags below a second', active.replace(lags, '| 00:00:00.0004 | 00:00:00.001 | 00:00:00.002'), 'pass'],
    ['with a lag', active.replace(lags, '| 0 | 0 | 00:01:10'), 'fail'],
    ['that is not streaming', active.replace('streaming', 'CATCHUP').replace(lags, '| | |'), 'fail'],
    ['in an unknown state', active.replace('streaming', 'sending'), 'unknown'],
    ['in an unknown state, at another address', active.replace('streaming', 'sending').replace('1.5 ', '1.9 '), 'fail'],
  ])('%s', async ([, text = '', outcome]) => {
    const console = { haStatus: async () => ({ status: await statusIn(text) }) }
    expect(
      await outcomeOf(story =>
        expectStatus({ story, console } as never, standby as never, masterCaughtUp(standby as never)),
      ),
    ).toBe(outcome)
  })
})

test('a database that outlives its cluster is not stopped', async () => {
  const text = `Error: cluster is not currently running on this node\n${active.slice(active.indexOf('====='))}`
  expect(shows(await statusIn(text), stopped).satisfied).toBe(false)
})

test.for(Object.values(haStatusFacts).filter(({ example }) => example))('the example of $name reads it', async fact => {
  const text = transcript('simulator-active').replace(/\n\n\(1 row\)/, '\n 0/530C0E8\n(1 row)')
  const own = await statusIn(text, { [fact.name]: exampleOf(fact) })
  const failedActions = [{ operation: 'db_monitor_20000' }]
  expect(own).toMatchObject({ ...(marked(await statusIn(text)) as object), failedActions })
})

test('a selector that finds more lags than standbys does not hide the others', async () => {
  const text = active.replace('|          0\n', '|       5000\n')
  const { replication } = await statusIn(text, { 'ha-status.lag': { extract: String.raw`\| +(\d+)(?= \||$)` } })
  expect(() => replication?.toStandby[0]?.replayLag).toThrow('different numbers of standbys')
})

test('`means` repairs an unknown role, and the other facts need no entry', async () => {
  const text = active.replace('the replication master', 'the leader')
  const means = { master: 'the leader', slave: 'the follower', down: 'not currently running' }
  expect(await statusIn(text, { 'ha-status.role': { means } })).toEqual(parseHaStatus(active))
})

describe('the output of a command', () => {
  const [pacemaker, corosync] = ['Stopping Cluster (pacemaker)', 'Stopping Cluster (corosync)']
  const stop = { says: [pacemaker, corosync] }
  const refusal = { says: ['there are no keys'], instead: 'has been deployed' }

  test.for([
    [`${pacemaker}...\n${corosync}...\nDone.`, stop, 'pass'],
    ['stopping cluster [pacemaker]\nstopping cluster [corosync]', stop, 'pass'],
    ['Shutting down', stop, 'not checked'],
    [`${corosync}...\n${pacemaker}...`, stop, 'fail'],
    [`${pacemaker}...\n${corosync}...\nError: unable to stop`, stop, 'unknown'],
    ['Error: There are no keys.', refusal, 'pass'],
    ['Generate keys first', refusal, 'unknown'],
    ['HA cluster has been deployed.', refusal, 'fail'],
  ] as const)('%j', async ([said, documented, outcome]) => {
    const step = (story: unknown) => expectDocumented({ story } as never, 'a' as never, 'it', said, documented)
    expect(await outcomeOf(step)).toBe(outcome)
  })
})
