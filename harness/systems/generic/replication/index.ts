// Replication on a generic cluster: its direction, the replicas' own copies, and the data loss that is acceptable.
import type { Access } from '../../../access.ts'
import { stated } from '../../../scenario/scenario.ts'
import { dataNodesOf } from '../../../target/target.ts'
import { now } from '../../../time/clock.ts'
import { eventually } from '../../../time/eventually.ts'
import type { Observer, ObserverParts } from '../../contract/observer.ts'
import type { Dialogue } from '../../contract/setup.ts'
import { wordProbe } from '../checks/readings.ts'
import type { Feature } from '../feature.ts'
import type { GenericTarget } from '../target.ts'
import { forEachShard } from '../topology/each-service.ts'
import { nodesOfShards, shardsOf } from '../topology/shard-members.ts'
import { directionCheck, upstreamProbe } from './direction.ts'
import { directionNow, replicatesBothWays } from './expectation.ts'
import { presentUpstream } from './lane.ts'
import { replicasHaveTheSameRecords } from './replicas-have-the-same-records.ts'
import { standbysFollowThePrimary } from './standbys-follow-the-primary.ts'
import { replicationKeys } from './keys.ts'

export const replication: Feature = {
  ...replicationKeys,
  validate(target, wrong) {
    const { nodes, onNodes, onThisHost, workload, bounds: limits, services } = target
    const hasPrimary = onNodes.holds !== undefined
    if (onNodes.replicatesFrom !== undefined && (!hasPrimary || dataNodesOf(nodes).length < 2))
      wrong(['onNodes', 'replicatesFrom'], 'needs `onNodes.isPrimary`, and at least two nodes that are not witnesses')
    const shards = shardsOf({ nodes, ...(services && { services }) })
    if (replicatesBothWays(target) && onNodes.replicatesFrom === undefined)
      wrong(['promises'], '`two-way-replication` needs `onNodes.replicatesFrom`')
    else if (replicatesBothWays(target) && shards.some(shard => shard.nodes.length !== 2))
      wrong(['promises'], '`two-way-replication` needs exactly two nodes with data')
    const members = shards.flatMap(shard => shard.nodes)
    const shared = members.find((node, index) => members.indexOf(node) < index)
    if (onNodes.replicatesFrom !== undefined && shared !== undefined)
      wrong(['onNodes', 'replicatesFrom'], `names one upstream for each node, but several services list ${shared}`)
    if (onNodes.read !== undefined && (onThisHost.read ?? workload?.module) === undefined)
      wrong(['onNodes', 'read'], 'needs `clientCommands.read`')
    if (limits.dataLossMs && !hasPrimary)
      wrong(['bounds', 'dataLossMs'], 'needs `onNodes.isPrimary`, because only a fault on the primary may lose data')
  },
  capabilities: {
    'replica-records': {
      has: listsCopies,
      called: "command that lists a node's own records, which shows whether replication works (add `onNodes.read`)",
    },
    replicas: {
      has: target =>
        listsCopies(target) || target.unwatched?.['replica-records'] !== undefined || replicatesUnseen(target),
      called: 'replicas',
    },
  },
  topics: [
    { name: 'replication', about: "its direction, each replica's copy, acceptable data loss", ask: askReplication },
  ],
  trials: ({ onNodes }) =>
    onNodes.replicatesFrom === undefined ? [] : [{ key: 'onNodes.replicatesFrom', see: tryDirection }],
  noted: target => (replicatesBothWays(target) ? { twoWayReplication: true } : {}),
  presenters: { [upstreamProbe]: presentUpstream },
  observers: parts => (parts.checks.includes(directionCheck) ? [firstAnswers(parts)] : []),
  checks: [forEachShard(standbysFollowThePrimary), replicasHaveTheSameRecords],
  limits: { dataLossMs: stated({ limit: 0, source: 'no acknowledged write may be lost' }) },
}

function listsCopies({ onNodes: { read, readContent, replicatesFrom } }: GenericTarget): boolean {
  return read !== undefined || (readContent !== undefined && replicatesFrom !== undefined)
}

/** Whether a preset shows that there is replication, but checks neither its direction nor the copies. */
function replicatesUnseen({ storesData, nodes, onNodes }: GenericTarget): boolean {
  return (
    storesData === true &&
    dataNodesOf(nodes).length > 1 &&
    (onNodes.replicatesFrom ?? onNodes.readContent) === undefined
  )
}

async function askReplication(dialogue: Dialogue): Promise<void> {
  await dialogue.ask(
    'onNodes.replicatesFrom',
    'Node command that prints the name or address of the node that it replicates from, or nothing (optional)',
  )
  if ((dialogue.get('clientCommands.read') ?? dialogue.get('workload.module')) !== undefined)
    await dialogue.ask(
      'onNodes.read',
      "Node command that prints the records starting with $HAYWIRE_PREFIX from the node's own copy (optional)",
    )
  await dialogue.ask(
    'limits.dataLoss',
    'If it is asynchronous: the data loss that is acceptable, such as 2s (optional)',
  )
}

async function tryDirection(access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const { satisfied, observed } = await directionNow(access, signal)
  if (!satisfied) throw new Error(observed)
  return observed
}

/** Holds the first fault back until the history has the direction from before it. */
function firstAnswers({ access, facts, history }: ObserverParts<GenericTarget>): Observer {
  return {
    name: 'replication before the first fault',
    start(signal) {
      const since = now(history.clock)
      return eventually(
        'every node has reported its role and its upstream',
        async () => {
          const silent = nodesOfShards(shardsOf(access.target)).filter(node =>
            [wordProbe, upstreamProbe].some(probe => (facts.lastAnswer(probe, node) ?? 0) < since),
          )
          return { value: silent, satisfied: silent.length === 0, observed: `no answer from ${silent.join(', ')}` }
        },
        { within: '30s', every: '200ms', signal },
      )
    },
  }
}
