// A shared cluster belongs to one run at a time. A run checks that it still owns the cluster before it injects or
// heals, because its host may have stalled while another host took over.
export interface Ownership {
  /** Rejects unless this run certainly owns the cluster. The fault is then not injected. */
  confirm(): Promise<void>
  /** The cluster's new owner, if it has one. The new owner has already healed it, and must not be disturbed. */
  successor(): Promise<string | undefined>
}
