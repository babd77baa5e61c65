// Lists the capabilities that a scenario, fault or check can require. A target without one skips what requires it.
// A need for one key of the target file is not listed here: that key declares it with `need`.

const general = [
  'basic-nft', // nftables on the nodes, even without the egress hook
  'client', // a machine from which clients connect
  'clocks', // a way to set the clock of the services
  'data-disks', // disks that Haywire has made for `dataDirectories`
  'database-disk', // a separate disk for the database, which may be filled
  'firewall', // a way to cut a node off from a network
  'fixed-addresses', // a node keeps its address when it restarts
  'freezer', // a way to freeze a machine
  'full-load', // permission to put the cluster under maximum load
  'impaired-links', // a way to add latency and packet loss
  'kernel-consent', // it crashes a kernel or steps a clock, so it runs only if named, or with `capabilities.kernel`
  'machine', // the nodes' host names, users and kernel settings can be read
  'network-cards', // a way to remove a network card
  'nft', // nftables on the nodes
  'own-kernel', // the nodes are physical or virtual machines, not containers
  'own-memory', // each node has memory of its own
  'packet-filter', // a way to drop packets from one peer, or in one direction
  'person', // a person who answers on the console or the dashboard
  'pod-deletion', // the nodes are pods, and may be deleted
  'pod-eviction', // the nodes are pods, and may be evicted
  'power', // a way to power nodes off and on
  'python', // Python 2.7 or newer on the nodes
  'quotas', // systemd can limit the resources of services
  'recorder', // permission to sample the nodes from inside
  'reinstall', // a way to reinstall a node
  'root-shell', // a root shell on the nodes
  'second-node', // the cluster has more than one node
  'sql', // SQL access to the databases
  'upgrade', // a way to upgrade a node
  'worker-drain', // the nodes are pods, and their workers may be drained
  'workload', // clients that write during the scenario
] as const

/** Commands and guarantees in the target file of a generic cluster. */
const generic = [
  'active-active',
  'answerer',
  'cluster-health',
  'content',
  'fencing', // the guarantee `fencing` or `always-fences`
  'health-check', // `onNodes.healthCheck`
  'holder', // the earlier name of `primary`
  'holds-command',
  'in-sync', // `inSync`
  'lasting-connections', // the guarantee `connections-survive`
  'lasting-login',
  'linearizable', // the guarantee of that name
  'login',
  'logins',
  'logs',
  'majority',
  'named-checks', // `checks` that hold before the first fault or after recovery
  'named-checks-during', // `checks` that hold during a fault
  'named-checks-no-quorum', // `checks` that hold on a node without quorum
  'named-checks-primary', // `checks` that name the primary all the time
  'no-failback',
  'no-stale-reads', // the guarantee of that name
  'primary', // `onNodes.isPrimary`
  'quorum-rule', // the guarantee `no-primary-without-quorum` or `last-node-serves`
  'read-back',
  'reads-are-durable', // the guarantee of that name
  'replicas',
  'replica-records', // `onNodes.read`
  'services',
  'sites', // every node has a `site`, and there are two or more
  'standby', // the cluster is not active-active
  'stop',
  'stored-in-order',
  'stored-once',
  'switchover', // `faults.switchover`
  'target-faults', // any other key of `faults`
  'upstream', // `onNodes.replicatesFrom`
  'whole', // the earlier name of `health-check`
  'whole-command',
  'wipe', // `onNodes.wipe`
] as const

/** A product's own capabilities, and the pages and commands that it may show. */
const ssm = [
  'accounts',
  'accounts-page',
  'alerts-by-rest',
  'cisco-login',
  'date-header',
  'event-log',
  'ha-page',
  'ha-sentence',
  'ha-status',
  'ha-tabs',
  'inventory-page',
  'licence-counts',
  'licences-by-rest',
  'licences-in-use',
  'local-account',
  'network-page',
  'product-instance',
  'schedules-page',
  'security-page',
  'surroundings',
  'synchronization-page',
  'system-health',
  'system-information',
  'virtual-accounts',
  'workspace-tiles',
] as const

const zstack = [
  'address-per-node',
  'business-vms',
  'business-vms-by-api',
  'consul-unit',
  'daemon-z',
  'data-network',
  'five-nodes',
  'ha-logs',
  'hosts-agent',
  'hosts-page',
  'key-login',
  'manual-setup',
  'platform-lists',
  'platform-settings',
  'settings-page',
  'shared-folders',
  'storage-network',
  'storages-page',
  'suite',
  'three-nodes',
  'vm-key-login',
  'vm-login',
  'vms-page',
  'zsha-configuration',
  'zsha-status',
  'zsha-version',
] as const

const expressway = [
  'alarms-by-console',
  'alarms-by-page',
  'alarms-by-xml',
  'alone',
  'calls-by-console',
  'calls-by-page',
  'calls-by-rest',
  'capacity',
  'certificates',
  'cluster-by-xml',
  'cluster-settings',
  'cluster-settings-by-xml',
  'cluster-status',
  'clustering-page',
  'deny-list-by-console',
  'deny-list-by-page',
  'deny-list-by-xml',
  'fourth-peer',
  'network-interfaces',
  'never-upgraded',
  'options',
  'order-told',
  'overview-page',
  'own-certificate',
  'peers-by-console',
  'peers-by-name',
  'peers-by-rest',
  'refusing-pages',
  'registration',
  'registrations-by-console',
  'registrations-by-page',
  'registrations-by-rest',
  'second-network-card',
  'second-peer',
  'server-certificate',
  'settings',
  'sip',
  'sixth-peer',
  'slow-copies',
  'small-machines',
  'spare-logs',
  'third-peer',
  'time-by-console',
  'trusted-cas',
  'unfit',
  'version',
  'zones',
] as const

/** Something that a scenario, fault or check requires of the target, such as `power` or `root-shell`. */
export type Need = (typeof knownNeeds)[number] | `key:${string}`
export const knownNeeds = [...general, ...generic, ...ssm, ...zstack, ...expressway] as const
