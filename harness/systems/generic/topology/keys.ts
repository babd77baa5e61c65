// The keys of a target file that say which nodes serve what.

export interface TopologyKeys {
  /** commands that run on each witness, in place of `onNodes` */
  onWitnesses?: { healthCheck?: string; afterBoot?: string }
  /** the services that each have their own primary, by name; `onNodes.holds` is the command of the first */
  services?: Record<string, Service>
  /** every node except the witnesses serves; `onNodes.holds` says whether a node accepts writes */
  activeActive?: boolean
}

export interface Service {
  /** exits 0 on this service's primary */
  isPrimary: string
  /** the names of its endpoints */
  endpoints: string[]
}
