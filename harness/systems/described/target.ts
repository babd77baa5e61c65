// What a target of any cluster says of it: where clients come in, and the commands that tell, write and read.
import type { Target } from '../../target.ts'
import type { DescribedEndpoint, NetworkEndpoint } from './endpoint.ts'

export interface DescribedTarget extends Target {
  /** the endpoints by name; a target file may call this key `endpoints` */
  doors: Record<string, DescribedEndpoint>
  /** run on each node, by root where there is a root shell; with HAYWIRE_NODE and HAYWIRE_ADDRESS, the node's own */
  onNodes: {
    /** ends with 0 on the node that holds the service */
    holds?: string
    /** ends with 0 where the node finds nothing missing */
    whole?: string
    /** the node's part of the cluster in good order */
    stop?: string
    start?: string
    /** systemd units or names of processes that may be killed and made to hang */
    services?: string[]
    logs?: DescribedLogs
    /** as `onThisHost.readContent`, from the node's own copy */
    readContent?: string
  }
  /** run on this host, as clients do; with HAYWIRE_NAME, a record's, and HAYWIRE_PREFIX, with which all names begin */
  onThisHost: {
    /** before the first record of each scenario */
    once?: string
    /** ends with 0 when the record is acknowledged */
    write?: string
    /** a pattern: where `write` fails and prints that, nothing was written */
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
    /** removes them, or with HAYWIRE_NAME in it one after the other */
    remove?: string
    folder: string
  }
  /** what not every cluster promises, by the names of the checks */
  promises: OwnPromise[]
}

/** What a target file calls the two status commands of `onNodes`. */
export const statusCommandKeys = { holds: 'isPrimary', whole: 'healthCheck' } as const

export type DescribedDoor = NetworkEndpoint

export interface DescribedLogs {
  units: string[]
  files: string[]
  /** a pattern: a line with that is bad news */
  badNews: string
}

export const ownPromises = [
  'no-automatic-failback',
  'minority-holds-nothing',
  'lost-nodes-are-told',
  'no-record-stored-twice',
  'records-keep-their-order',
  'login-survives',
] as const
export type OwnPromise = (typeof ownPromises)[number]

/** A command that removes the record of that name alone. */
export function removesOne(remove: string): boolean {
  return /\bHAYWIRE_NAME\b/.test(remove)
}
