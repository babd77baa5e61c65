// What `ha_status` must show is said in words, and its replication line is marked.
import { expect, test } from 'vitest'
import { ClusterNode } from '../../../../harness/cluster.ts'
import { masterAlone, stopped } from '../../../../harness/systems/ssm/expectations/shown.ts'
import { linesAbout, sayStatus } from '../../../../harness/systems/ssm/expectations/status-words.ts'

const alone = masterAlone(new ClusterNode({ name: 'b', addresses: { public: '192.0.2.2' } } as never))

test('the words name no key', () => {
  expect([sayStatus(alone), sayStatus(stopped, alone)]).toEqual([
    'replication master, replicating to b (192.0.2.2); no standby connected; the cluster is running',
    'the database is not running; the cluster is not running on this node',
  ])
})

test('the replication line is judged even if it is wrong', () => {
  const lines = ['Last login: today', '  b: Online', 'Database is currently the replication slave - Replicating from b']
  expect(lines.filter(line => linesAbout(alone).some(pattern => pattern.test(line)))).toEqual(lines.slice(2))
})
