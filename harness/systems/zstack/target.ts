// The ZStack-specific keys of a target file.
import type { SecretRef, SshAccess, Target } from '../../target/target.ts'

export interface ZstackTarget extends Target {
  /** The management VM, which runs on one of the nodes and has its own address. */
  managementVm: {
    address: string
    /** The URLs of the web UI and the API, without a path: `http://172.20.198.3:5000`, `http://172.20.198.3:8080`. */
    ui: string
    api: string
    username: string
    password: SecretRef
    /** The root login to the VM itself. */
    ssh?: SshAccess
    /** The VM's address depends on the node that it starts on. `address` is the one that it has now. */
    addressPerNode?: boolean
  }
  /** The business VMs that tests may stop, migrate and start: a list of names, or `all`. Defaults to none. */
  businessVms?: 'all' | string[]
  /** The path of the HA suite's installer on each node, and the nodes' root password. */
  suite?: { file: string; password: SecretRef }
}
