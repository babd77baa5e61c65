// The target of a generic cluster: its endpoints, and the user's commands that query it, write to it and read from it.
import type { Target } from '../../target/target.ts'
import type { GenericEndpoint, NetworkEndpoint } from './endpoint.ts'
import type { InspectionKeys } from '../../sources/keys.ts'
import type { OperationKeys } from './operations/keys.ts'
import type { QuorumKeys } from './quorum/keys.ts'
import type { RegisterKeys } from './registers/keys.ts'
import type { ReplicationKeys } from './replication/keys.ts'
import type { TopologyKeys } from './topology/keys.ts'
import type { ValuesOf } from '../../target/keys/fields.ts'
import type { clientCommandKeys, guaranteeNames, logs, onNodesKeys } from './keys.ts'

export type GenericTarget = BasicKeys &
  InspectionKeys &
  OperationKeys &
  QuorumKeys &
  RegisterKeys &
  ReplicationKeys &
  TopologyKeys

interface BasicKeys extends Target {
  /** `endpoints`, by name */
  doors: Record<string, GenericEndpoint>
  /** commands that run on each node, as root if possible, with the node's HAYWIRE_NODE and HAYWIRE_ADDRESS */
  onNodes: ValuesOf<typeof onNodesKeys> & { logs?: GenericLogs }
  /** `clientCommands`. HAYWIRE_NAME names a record; all names start with HAYWIRE_PREFIX */
  onThisHost: ValuesOf<typeof clientCommandKeys>
  /** `guarantees`: the ids of the optional checks that this cluster should pass */
  promises: Guarantee[]
}

/** What a target file calls the two status commands of `onNodes`. */
export const statusCommandKeys = { holds: 'isPrimary', whole: 'healthCheck' } as const

export type GenericNetworkEndpoint = NetworkEndpoint

export type GenericLogs = ValuesOf<typeof logs.shape>

export type Guarantee = (typeof guaranteeNames)[number]

/** Whether the command removes one record at a time. */
export function removesOne(remove: string): boolean {
  return /\bHAYWIRE_NAME\b/.test(remove)
}
