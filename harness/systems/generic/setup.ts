// The questions of `haywire target new` for a generic cluster, and the tests that `haywire target check` runs on it.
import type { Access } from '../../access.ts'
import { endpointCaveatsOf } from '../../endpoints/caveats.ts'
import { dataNodesOf, hasConsole, type TargetNode } from '../../target/target.ts'
import type { CommandInspection, SetupQuestion, Setup } from '../contract/setup.ts'
import { commandTests } from './command-tests.ts'
import { features } from './features.ts'
import { guaranteesTopic } from './guarantees-topic.ts'
import { closedEndpoints } from './health.ts'
import { notedEndpoints } from './noted-endpoints.ts'
import { askNode, askNodes, explainedWord, questionsFor, sayAnswers, withFailures, type NodeWord } from './on-nodes.ts'
import { CommandWriter } from './records.ts'
import { calibrationTrials } from './sampler/calibration.ts'
import { inspectServices } from './inspect-services.ts'
import type { GenericTarget } from './target.ts'
import { explainUnknownShards, lacksShards } from './topology/shards.ts'
import { roleIn } from './topology/roles.ts'
import { lacksShell, nodeOf, requireAnswer } from '../../own-commands.ts'
import { mostTimeoutMs } from './sampler/pace.ts'
import { ownCommandsOf } from './topology/tiers.ts'

const nothing = (): string => ''
/** The test record that `target new` writes and removes. Its name is unique: an earlier one may still exist. */
const triedName = `haywire-tried-${Date.now().toString(36)}`

const asks: SetupQuestion<GenericTarget>[] = [
  {
    key: 'endpoints.service.url',
    asks: 'Endpoint that clients connect to: an http or https URL, or tcp://HOST:PORT',
    unless: ['endpoints'],
    tried: ({ target }) => served(target),
  },
  {
    key: 'endpoints.service.expect',
    after: 'endpoints.service.url',
    asks: 'Text that every good answer contains and an error page does not (optional)',
    usual: nothing,
    tried: ({ target }) => served(target),
  },
  {
    key: 'onNodes.isPrimary',
    unless: ['services'],
    asks: 'Node command that exits 0 on the primary and 1 on other nodes (optional)',
    usual: nothing,
    tried: (access, signal) => saidBy(access, 'holds', signal),
  },
  {
    key: 'onNodes.healthCheck',
    asks: 'Health check: node command that exits 0 if the node and the cluster are healthy (needed for faults)',
    usual: nothing,
    tried: (access, signal) => saidBy(access, 'whole', signal),
  },
  {
    key: 'onNodes.services',
    asks: 'Systemd units or process names that Haywire may kill or freeze (optional)',
    usual: nothing,
    tried: inspectServices,
  },
  {
    key: 'onNodes.stop',
    asks: 'Node command that stops its services gracefully (optional; not run now)',
    usual: nothing,
  },
  { key: 'onNodes.start', asks: 'Node command that starts its services again (optional; not run now)', usual: nothing },
  {
    key: 'clientCommands.setup',
    unless: ['workload.module'],
    asks: 'Client command to run before the first write, for example to create a table (optional)',
    usual: nothing,
    async tried({ target }, signal) {
      await new CommandWriter(target).logIn(signal)
      return 'it exited 0'
    },
  },
  {
    key: 'clientCommands.write',
    unless: ['workload.module'],
    asks: 'Client command that writes a record named $HAYWIRE_NAME (optional; one is written now)',
    usual: nothing,
    async tried({ target }) {
      const writer = new CommandWriter(target)
      const answer = await writer.create(triedName)
      await writer.close()
      if (answer.phase !== 'ok') throw new Error(`it was not acknowledged: ${answer.error}`)
      return `${triedName} was acknowledged`
    },
  },
  {
    key: 'clientCommands.refused',
    after: 'clientCommands.write',
    asks: 'Pattern for its output when a write is definitely rejected, such as READONLY|refused (optional)',
    usual: nothing,
  },
  {
    key: 'clientCommands.read',
    after: 'clientCommands.write',
    asks: 'Client command that prints the names of all records that start with $HAYWIRE_PREFIX (optional)',
    usual: nothing,
    async tried({ target }, signal) {
      const names = await new CommandWriter(target).names(triedName, signal)
      if (!names.includes(triedName)) throw new Error(`it did not print ${triedName}`)
      return `it printed ${names.join(', ')}`
    },
  },
  {
    key: 'clientCommands.remove',
    after: 'clientCommands.read',
    asks: 'Client command that removes the records that start with $HAYWIRE_PREFIX, or just $HAYWIRE_NAME (optional)',
    usual: nothing,
    async tried({ target }, signal) {
      const { left, why } = await new CommandWriter(target).remove(triedName, signal)
      if (left > 0) throw new Error(`${triedName} is still there${why === undefined ? '' : `: ${why}`}`)
      return `${triedName} is gone`
    },
  },
]

export const setup: Setup<GenericTarget> = {
  usualOutage: '60s',
  user: 'root',
  entries: [undefined],
  networks: ['public'],
  asks,
  topics: [guaranteesTopic, ...features.flatMap(feature => feature.topics ?? [])],
  // Without its shards, a target would seem to have too many primaries.
  looks: target => (lacksShards(target) ? [{ key: 'onNodes.shard', see: explainUnknownShards }] : trialsOf(target)),
  async introduce(access, node, signal) {
    const known = nodeOf(access.target, node)
    if (known && lacksShell(access.target, node))
      return { role: await introduceAppliance(access, known, signal), others: [] }
    const shell = known?.root && hasConsole(known) ? access.root(node) : access.console(node)
    const { stdout } = await shell.run('uname -n', { signal })
    const name = stdout.trim().split('.')[0]
    // While `target new` discovers the nodes, the rest of the target does not exist yet.
    const { holds, whole: healthCheck } = access.target.onNodes ?? {}
    const word = (holds ?? healthCheck) === undefined ? {} : await askNode(access, node, signal)
    return { role: sayWord(word), ...(name ? { name } : {}), others: [] }
  },
}

function trialsOf(target: GenericTarget): CommandInspection<GenericTarget>[] {
  return [
    ...Object.entries(target.doors).map(([name, endpoint]) => ({
      key: `endpoints.${name}` as const,
      see: (access: Access<GenericTarget>) => served({ ...access.target, doors: { [name]: endpoint } }, access),
    })),
    ...(target.onNodes.services || target.nodes.some(node => ownCommandsOf(node).services)
      ? [{ key: 'onNodes.services', see: inspectServices } as const]
      : []),
    ...calibrationTrials(target),
    ...commandTests(target),
    ...features.flatMap(feature => feature.trials?.(target) ?? []),
  ]
}

async function introduceAppliance(
  access: Access<GenericTarget>,
  node: TargetNode,
  signal: AbortSignal,
): Promise<string> {
  const kind = node.ssh ? (node.unwrapped ? 'commands are sent unwrapped' : 'a console, no Unix shell') : 'no SSH'
  if (node.ssh ?? access.target.power) await requireAnswer(access, node.name, signal)
  if (!access.target.onNodes || questionsFor(access.target, node.name).length === 0) return kind
  const word = await explainedWord(access, node.name, signal, mostTimeoutMs)
  if (word.holds === null) throw new Error(withFailures('its role is unknown', [[node.name, word]]))
  return `${sayWord(word)} (${kind})`
}

/** Rejects if an endpoint gives no good answer; otherwise says what its probes will not notice. */
async function served(target: GenericTarget, access?: Access): Promise<string> {
  const closed = await closedEndpoints(target, access)
  if (closed.length > 0) throw new Error(closed.join('; '))
  const caveats = endpointCaveatsOf(notedEndpoints(target)).map(({ says, remedy }) => `${says} (${remedy})`)
  return ['it answers', ...caveats].join('; ')
}

/** Health has a test of its own. */
function sayWord(word: NodeWord): string {
  if (word.holds === null) return 'login works, but the role is unknown'
  return roleIn(word)?.text ?? (word.holds === undefined ? 'login works' : word.holds ? 'primary' : 'not primary')
}

/** Each data node's answer to that command. Rejects if the answers together cannot be right. */
async function saidBy(access: Access<GenericTarget>, command: 'holds' | 'whole', signal: AbortSignal): Promise<string> {
  const { nodes, activeActive } = access.target
  const words = await askNodes(access, signal, dataNodesOf(nodes))
  return sayAnswers(
    words,
    word => word[command],
    command === 'whole' || activeActive ? 'every node' : 'exactly one node',
  )
}
