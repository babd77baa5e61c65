// Leaves out the keys of shipped presets that rely on something which the target has replaced. A user may replace a
// command because it cannot work on their cluster, and then no other key may demand the same.
import { namesContainers } from '../../../harness/systems/generic/container-schema.ts'
import { namesPods } from '../../../harness/systems/generic/pod-schema.ts'
import type { UntestedPart } from '../../../harness/target/untested.ts'
import type { Content } from '../../input/content.ts'
import { depthOf, isKeys } from '../../input/layers.ts'
import { valueAt } from '../../input/mistakes.ts'
import { shippedPaths } from './shipped.ts'

interface DependentKey {
  preset: string
  /** with the stored names */
  key: string
  /** what the result names as not checked; none if the key has nothing left to check */
  loss?: Pick<UntestedPart, 'id' | 'why'>
  fits: (target: unknown) => boolean
}

const ownRole = "it relies on the preset's `onNodes.isPrimary`"
const ownHealth = "it relies on the preset's `onNodes.healthCheck`"
const noLogin = "no status command uses the preset's SQL login"
/** It may be quoted, or have a schema. */
const testTable = /\b(?:into|table|exists) +[\w."\\]*\bhaywire\b/i

/** Of two entries for a key, the first that does not fit counts. */
const dependentKeys: DependentKey[] = [
  {
    preset: 'galera',
    key: 'doors.sql',
    fits: target =>
      !namesPods(target) ||
      (has(target, /SQL_FUNCTIONS/, 'doors.query') && !has(target, /MYSQL_TCP_PORT/, 'onNodes.env', 'onThisHost.env')),
  },
  {
    preset: 'nats',
    key: 'checks.monitoring-port',
    fits: target => has(target, /NATS_FUNCTIONS/, 'onNodes.holds', 'onNodes.whole'),
  },
  {
    preset: 'pacemaker',
    key: 'checks.pacemaker-can-fail-over',
    loss: { id: 'precondition/pacemaker-can-fail-over', why: "it needs `RESOURCE` and the preset's functions" },
    fits: target =>
      has(target, /./, 'onNodes.env.RESOURCE') && has(target, /read_own_name/, 'onNodes.env.PACEMAKER_FUNCTIONS'),
  },
  {
    preset: 'patroni',
    key: 'onNodes.env.NODES_USE_API',
    loss: { id: 'precondition/pause-without-api', why: "a pause is found only if Patroni's API answers the preset" },
    fits: target => has(target, /API_FUNCTIONS/, 'onNodes.whole'),
  },
  {
    preset: 'patroni',
    key: 'onNodes.env.NODES_USE_SQL',
    loss: { id: 'health/login-without-password', why: noLogin },
    fits: target => nodesUseSql(target) || !has(target, /NODES_USE_SQL/, 'onNodes.whole'),
  },
  {
    preset: 'postgres',
    key: 'checks.no-publication-of-test-data',
    loss: { id: 'precondition/no-publication-of-test-data', why: "the client does not use the preset's table" },
    fits: target => has(target, testTable, 'onThisHost.once', 'onThisHost.write') || !has(target, /./, 'workload'),
  },
  {
    preset: 'postgres',
    key: 'checks.no-publication-of-test-data',
    loss: { id: 'precondition/no-publication-of-test-data', why: noLogin },
    fits: target => nodesUseSql(target) || !has(target, /./, 'workload'),
  },
  {
    preset: 'redis',
    key: 'doors.master',
    loss: { id: 'endpoint/master', why: ownHealth },
    fits: target => clientAsksSentinel(target) || nodesAskSentinel(target),
  },
  {
    preset: 'redis',
    key: 'doors.master',
    loss: {
      id: 'endpoint/master',
      why: 'if the test host has the client program, add `endpoints: { master: { expect: served } }`',
    },
    fits: hasRedisClient,
  },
  {
    preset: 'redis',
    key: 'onWitnesses.healthCheck',
    loss: {
      id: 'health/witnesses',
      why: 'they may not be Sentinels that the preset can ask; set `onWitnesses.healthCheck`',
    },
    fits: witnessesAreSentinels,
  },
]

/** Returns what is therefore not checked. The target never asked for it, so `--strict` accepts that. */
export function dropDependentKeys(merged: Content, layers: Content[]): UntestedPart[] {
  const shipped = shippedPaths()
  const isFrom = (preset: string, key: string): boolean =>
    has(merged.value, /./, key) && merged.fileOf?.(key.split('.')) === shipped.get(preset)
  const losses = dropLeaderEndpoints(merged, layers)
  for (const { preset, key, loss, fits } of dependentKeys) {
    if (!isFrom(preset, key) || fits(merged.value)) continue
    remove(merged.value, key.split('.'))
    if (loss) losses.push(loss)
  }
  return losses.map(loss => ({ ...loss, notApplicable: true }))
}

/** In any preset, an endpoint with `onAnyNode` looks for the primary in that preset's way. */
function dropLeaderEndpoints({ value }: Content, layers: Content[]): UntestedPart[] {
  const role = ['onNodes', 'holds']
  if (depthOf(role, layers) < 0) return []
  const ofRole = valueAt(value, role) === undefined ? 0 : depthOf(role, layers)
  const names = Object.keys(Object(valueAt(value, ['doors']))).filter(
    name => valueAt(value, ['doors', name, 'onAnyNode']) && depthOf(['doors', name], layers) > ofRole,
  )
  for (const name of names) remove(value, ['doors', name])
  return names.map(name => ({ id: `endpoint/${name}`, why: ownRole }))
}

function nodesUseSql(target: unknown): boolean {
  return has(target, /SQL_FUNCTIONS/, 'onNodes.holds', 'onNodes.replicatesFrom', 'onNodes.readContent')
}

function nodesAskSentinel(target: unknown): boolean {
  return has(target, /find_sentinel/, 'onNodes.whole')
}

function clientAsksSentinel(target: unknown): boolean {
  return has(target, /./, 'workload') && has(target, /REDIS_FUNCTIONS/, 'onThisHost.write')
}

function hasRedisClient(target: unknown): boolean {
  const isInImage = (namesContainers(target) || namesPods(target)) && has(target, /true/, 'onThisHost.inImage')
  return isInImage || clientAsksSentinel(target)
}

/** Without `nodes`, Haywire chooses only Sentinels. */
function witnessesAreSentinels(target: unknown): boolean {
  const nodes = valueAt(target, ['nodes'])
  if (!Array.isArray(nodes)) return nodesAskSentinel(target)
  return nodes
    .filter(node => has(node, /witness/, 'role'))
    .every(node => nodesAskSentinel(target) && has(node, /sentinel/i, 'name', 'service', 'container'))
}

/** Whether the value of one of these keys has the pattern. */
function has(map: unknown, pattern: RegExp, ...keys: string[]): boolean {
  return keys.some(key => pattern.test(JSON.stringify(valueAt(map, key.split('.'))) ?? ''))
}

function remove(target: unknown, path: string[]): void {
  const map = valueAt(target, path.slice(0, -1))
  if (isKeys(map)) delete map[path.at(-1) ?? '']
}
