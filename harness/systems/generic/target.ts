// The target of a generic cluster: its endpoints, and the user's commands that query it, write to it and read from it.
import type { NodeEnv } from '../../own-commands.ts'
import type { Target } from '../../target/target.ts'
import type { DescribedEndpoint, NetworkEndpoint } from './endpoint.ts'
import type { InspectionKeys } from './inspections/keys.ts'
import type { OperationKeys } from './operations/keys.ts'
import type { QuorumKeys } from './quorum/keys.ts'
import type { RegisterKeys } from './registers/keys.ts'
import type { ReplicationKeys } from './replication/keys.ts'
import type { TopologyKeys } from './topology/keys.ts'

export type DescribedTarget = BasicKeys &
  InspectionKeys &
  OperationKeys &
  QuorumKeys &
  RegisterKeys &
  ReplicationKeys &
  TopologyKeys

interface BasicKeys extends Target {
  /** `endpoints`, by name */
  doors: Record<string, DescribedEndpoint>
  /** commands that run on each node, as root if possible, with the node's HAYWIRE_NODE and HAYWIRE_ADDRESS */
  onNodes: {
    /** variables for every command of the user's that runs on a node */
    env?: NodeEnv
    /** `isPrimary`: exits 0 on the primary */
    holds?: string
    /** `healthCheck`: exits 0 if the node and the cluster are healthy */
    whole?: string
    /** stops the node's cluster services gracefully */
    stop?: string
    start?: string
    /** runs after every boot, for cluster software that does not start by itself */
    afterBoot?: string
    /** systemd units or process names that Haywire may kill or freeze */
    services?: string[]
    logs?: DescribedLogs
    /** like `clientCommands.readContent`, but from the node's own copy */
    readContent?: string
  }
  /** `clientCommands`: they run on this host. HAYWIRE_NAME names a record; all names start with HAYWIRE_PREFIX */
  onThisHost: {
    /** `setup`: runs before the first write of each scenario */
    once?: string
    /** writes a record, and exits 0 once it is acknowledged */
    write?: string
    /** a pattern: if `write` fails and prints this, nothing was written */
    refused?: string
    /** prints the names of all records that begin with the prefix */
    read?: string
    /** prints a line for each such record: its name, a space or tab, and what `write` got in HAYWIRE_CONTENT */
    readContent?: string
    /** the most characters that HAYWIRE_CONTENT may have */
    longestContent?: number
    /** logs a client in, and prints what the next two commands get in HAYWIRE_LOGIN */
    logIn?: string
    /** exits 0 if that login works */
    useLogin?: string
    logOut?: string
    /** a pattern: if `useLogin` fails and prints this, the login has ended cleanly */
    loginEnded?: string
    /** removes all records with the prefix, or one at a time if it uses HAYWIRE_NAME */
    remove?: string
    folder: string
  }
  /** `guarantees`: the ids of the optional checks that this cluster should pass */
  promises: Guarantee[]
}

/** What a target file calls the two status commands of `onNodes`. */
export const statusCommandKeys = { holds: 'isPrimary', whole: 'healthCheck' } as const

export type DescribedNetworkEndpoint = NetworkEndpoint

export interface DescribedLogs {
  units: string[]
  files: string[]
  /** `failOn`: a log line that matches this pattern fails the run */
  badNews: string
}

export const guaranteeNames = [
  'no-automatic-failback',
  'minority-holds-nothing',
  'last-node-serves',
  'lost-nodes-are-told',
  'no-record-stored-twice',
  'records-keep-their-order',
  'login-survives',
  'no-stale-reads',
  'reads-are-durable',
  'linearizable',
  'fencing',
  'always-fences',
] as const
export type Guarantee = (typeof guaranteeNames)[number]

/** Whether the command removes one record at a time. */
export function removesOne(remove: string): boolean {
  return /\bHAYWIRE_NAME\b/.test(remove)
}
