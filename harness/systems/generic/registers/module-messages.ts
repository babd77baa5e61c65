// The messages between Haywire and the thread that runs a workload module.
import type { MessagePort } from 'node:worker_threads'
import type { WorkloadEndpoint, WorkloadNode } from '../../../workload/module-definition.ts'
import type { Place } from '../../../workload/register-store.ts'
import type { HostNames } from '../../../host/host-names.ts'
import type { PodTarget } from '../../../target/target.ts'

export interface ThreadData {
  /** the module's absolute path */
  path: string
  nodes: WorkloadNode[]
  endpoints: WorkloadEndpoint[]
  hostNames?: HostNames | undefined
  /** the module connects from their client pod */
  pods?: PodTarget | undefined
}

/** What a loaded module offers. */
export interface ModuleOutline {
  hasSetup: boolean
  hasTeardown?: boolean
  keepsConnections?: boolean
  hasRegisters: boolean
  readsAtNodes: boolean
  readsAtEndpoints: boolean
  timeoutMs: number | undefined
  maxContentLength: number | undefined
}

/** A call of one of the module's functions. */
export interface Call {
  /** `connect` only opens a connection, unless one is idle */
  f: 'connect' | 'setup' | 'teardown' | 'write' | 'writeKept' | 'read' | 'remove' | 'set' | 'get'
  argument?: unknown
  /** by default the connection is the application's usual one */
  place?: Place
  /** the index of a node: the call has a connection of its own, which tries that node first */
  keptAt?: number
}

/** `fail`: the call certainly had no effect. `info`: it may have had one. */
export type Answer = { relayFailed?: true } & (
  | { phase: 'ok'; result?: unknown }
  | { phase: 'fail' | 'info'; error: string }
)

/** `abandon` follows a call that timed out. After `close`, the thread exits. */
export type ToThread = { id: number; call: Call } | { abandon: number } | 'close'

/** The module's call of `shell`. The port takes one `ShellReply`. */
export interface ShellRequest {
  command: string
  replyTo: MessagePort
}

export type ShellReply = { stdout: string } | { error: string }

export type FromThread =
  | ShellRequest
  | { outline: ModuleOutline }
  | { unusable: string }
  | { id: number; answer: Answer }
