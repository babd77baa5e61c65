// Defines a workload module: the clients of a cluster, written with the product's own driver.
import type { Duration } from '../time/duration.ts'

/** A node that stores data. Witnesses are left out. */
export interface WorkloadNode {
  name: string
  /** its address on the public network */
  address: string
}

/** An endpoint of the target file that has an address of its own, such as a VIP or a load balancer. */
export interface WorkloadEndpoint {
  name: string
  /** the host in its URL */
  address: string
  port: number
  /** the scheme of its URL, such as `tcp` */
  scheme: string
}

/** What every function that connects is given. */
export interface WorkloadContext {
  /** aborts at the timeout */
  signal: AbortSignal
  /**
   * Runs a command with `clientCommands.env`, on the test host or with `clientCommands.inImage` in a node's image, for
   * example to read a password. Returns its output, and rejects unless it exits 0.
   */
  shell: (command: string) => Promise<string>
}

/**
 * The functions of a workload module. Each makes one attempt, and throws if that fails. A connection is used by one
 * call at a time. It is kept until a call fails or times out.
 */
export interface WorkloadDefinition<Connection> {
  /** Connects as the application does. `nodes` begins with another node each time. */
  connect(
    options: { nodes: WorkloadNode[]; endpoints: WorkloadEndpoint[] } & WorkloadContext,
  ): Connection | Promise<Connection>
  /** Connects to this node and no other. With it, clients also read the registers at every node. */
  connectToNode?(options: { node: WorkloadNode } & WorkloadContext): Connection | Promise<Connection>
  /** Connects through this endpoint. With it, clients also read the registers at every such endpoint. */
  connectToEndpoint?(options: { endpoint: WorkloadEndpoint } & WorkloadContext): Connection | Promise<Connection>
  /** Closes a connection, on which a call may still be hanging. */
  close?(connection: Connection): unknown
  /** Runs before the first write of each scenario, for example to create a table. */
  setup?(connection: Connection): Promise<unknown>
  /** With `cleanUp: remove`, runs after each scenario has ended, to undo `setup`. An error is ignored. */
  teardown?(connection: Connection): Promise<unknown>
  /** Stores a new record, and resolves once that is acknowledged. */
  write(connection: Connection, record: { name: string; content: string }): Promise<unknown>
  /**
   * The same as `write`, but waits for its server instead of moving on, for up to 60 s. With it, one more client for
   * each node stays connected through faults. Its `connect` always gets that node first.
   */
  writeKept?(connection: Connection, record: { name: string; content: string }): Promise<unknown>
  /** Lists all records whose names start with `prefix`, in the product's order. */
  read(connection: Connection, prefix: string): Promise<{ name: string; content: string }[]>
  /** Deletes all records and registers whose names start with `prefix`. */
  remove(connection: Connection, prefix: string): Promise<unknown>
  /** Creates or overwrites a register, and resolves once that is acknowledged. */
  set?(connection: Connection, register: { name: string; value: string }): Promise<unknown>
  /** Returns the value of a register, or undefined or null if it has none. */
  get?(connection: Connection, name: string): Promise<string | null | undefined>
  /** Whether an error of `write` or `set` proves that nothing was stored. Any other error is indeterminate. */
  isRefused?(error: unknown): boolean
  /** The timeout of `write`, `set` and `get`, including the time to connect. Default: `'10s'`. */
  timeout?: Duration
  /** The most characters that a record's content may have, at least 32. Default: 2000. */
  maxContentLength?: number
}

/**
 * Defines the clients of a generic cluster. Make it the default export of the file that `workload.module` names.
 *
 * @example
 * ```ts
 * import { defineWorkload } from 'haywire'
 *
 * export default defineWorkload({
 *   connect: ({ nodes }) => `http://${nodes[0]?.address}:8080/records`,
 *   write: (url, record) => request(url, 'POST', record),
 *   read: (url, prefix) => request(`${url}?prefix=${prefix}`, 'GET'),
 *   remove: (url, prefix) => request(`${url}?prefix=${prefix}`, 'DELETE'),
 * })
 *
 * async function request(url: string, method: string, body?: object) {
 *   const response = await fetch(url, { method, body: JSON.stringify(body) })
 *   if (!response.ok) throw new Error(`status ${response.status}`)
 *   return response.json()
 * }
 * ```
 */
export function defineWorkload<Connection>(definition: WorkloadDefinition<Connection>): WorkloadDefinition<Connection> {
  return definition
}
