// The target file that a user would write for a case's cluster.
import { readTargetText } from '../../../app/targets/target-file.ts'
import { generic } from '../../../harness/systems/generic/system.ts'
import type { Target } from '../../../harness/target/target.ts'
import { longestOutageMs, type Case } from '../case.ts'
import { topologies } from '../cluster/topology.ts'
import { replace } from './replace.ts'

/** The target file rules these checks out, so that a run can pass with `--strict`. */
const unmodelledChecks = [
  'no-log-errors',
  'no-needless-restarts',
  'service-clock-is-right',
  'lost-nodes-reported',
  'no-record-stored-twice',
  'records-keep-their-order',
]

/** Without a host key, reading the file would run `ssh -G`. */
const hostKey = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}`

export function targetOf({ topology, endpoints, limits, client, ...given }: Case): Target {
  const { nodes, activeActive } = topologies[topology]
  const { guarantees = topologies[topology].guarantees } = given
  const driver = ': $HAYWIRE_NODE'
  const file = {
    name: 'model',
    system: 'generic',
    nodes: nodes.map(node => ({
      ...node,
      addresses: addressesOf(node.name),
      ssh: { host: addressesOf(node.name).public, user: 'root', hostKey, agent: true },
    })),
    endpoints: { db: { command: `model-request${endpoints === 'shared' ? '' : ' $HAYWIRE_NODE'}`, expect: 'ok' } },
    ...(activeActive && { activeActive }),
    onNodes: {
      isPrimary: 'model-role',
      healthCheck: 'model-health',
      stop: 'model-stop',
      start: 'model-start',
      readContent: 'model-records $HAYWIRE_PREFIX',
      services: ['db'],
      ...(!activeActive && { replicatesFrom: 'model-upstream', wipe: 'model-wipe', isEmpty: 'model-empty' }),
    },
    ...(nodes.some(({ role }) => role === 'witness') && { onWitnesses: { healthCheck: 'model-health' } }),
    clientCommands: {
      write: 'model-write $HAYWIRE_NAME "$HAYWIRE_CONTENT"',
      read: 'model-names $HAYWIRE_PREFIX',
      readContent: 'model-records $HAYWIRE_PREFIX',
      remove: 'model-remove $HAYWIRE_PREFIX',
      refused: 'refused',
      maxContentLength: 64,
    },
    ...(client !== 'none' && { workload: { prefix: 'hw', perSecond: 2, cleanUp: 'remove' } }),
    faults: {
      impair: {
        do: { clientCommand: 'model-impair' },
        prove: { clientCommand: 'model-impaired' },
        undo: { clientCommand: 'model-repair' },
        proveUndone: { clientCommand: 'model-repaired' },
      },
      ...(!activeActive && { switchover: { do: { clientCommand: 'model-switchover $HAYWIRE_CANDIDATE' } } }),
    },
    upgrade: { command: 'model-upgrade', version: 'model-version', rollback: 'model-rollback' },
    power: { driver: 'commands', status: driver, on: driver, off: driver },
    databaseDisk: { path: '/data' },
    capabilities: { nft: true, recorder: true, kernel: true },
    guarantees,
    notApplicable: Object.fromEntries(
      unmodelledChecks.filter(check => !guarantees.includes(check)).map(check => [check, 'it is not modelled']),
    ),
    limits: Object.fromEntries(
      Object.entries({ outage: longestOutageMs, ...limits }).map(([name, ms]) => [name, `${Math.round(ms)}ms`]),
    ),
  }
  return readTargetText(Buffer.from(JSON.stringify(file)), 'model.yaml')
}

/** These networks are reserved for documentation. */
export function addressesOf(node: string): { public: string; sync: string } {
  return { public: `192.0.2.${node.slice(1)}`, sync: `198.51.100.${node.slice(1)}` }
}

/** No real target has the faults of machines, containers and pods at once. */
export function allowAllFaults(): Disposable {
  const needs = ['freezer', 'data-disks', 'pod-deletion', 'pod-eviction', 'worker-drain']
  const granted = Object.fromEntries(needs.map(need => [need, { has: () => true, called: need }]))
  return replace(generic, { capabilities: { ...generic.capabilities, ...granted } })
}
