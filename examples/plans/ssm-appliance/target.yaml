# The SSM twin, described like any appliance with a console and a GUI. For real servers, remove `twinOf` and add `ssh`.
name: ssm-appliance
system: generic
twinOf: ssm
nodes:
  - { name: primary-node, addresses: { public: 192.0.2.5 }, console: { prompt: '>>' } }
  - { name: secondary-node, addresses: { public: 192.0.2.10 }, console: { prompt: '>>' } }
endpoints:
  vip: { url: 'https://192.0.2.12:8443/admin/', ca: 'file:ca.crt', expect: Smart Software Manager }
onNodes:
  isPrimary: { command: ha_status, extract: 'the replication (\w+)', equals: master, absent: not currently running }
  healthCheck: # Both databases, the web application and the VIP run, each on a node that is not marked as failed.
    command: ha_status
    extract: \(ocf:\S+\):\s+(\w+) \S+$
    oneOf: [Promoted, Unpromoted, Started]
    count: 4
  replicatesFrom: { command: ha_status, expect: Replication Status, extract: 'Replicating from (\S+)' }
  stop: { command: ha_cluster_stop, expect: Stopping Cluster (corosync) }
  start: { command: ha_cluster_start, expect: Starting Cluster }
checks:
  active-server:
    page: /admin/
    loginSteps: [{ fill: Username, with: admin }, { fill: Password, with: 'file:password' }, { click: Log In }]
    steps: [{ click: High Availability Status }]
    extract: Active Server\s+public address \((\S+)\)
    equals: $HAYWIRE_PRIMARY_ADDRESS
versionCommand: { page: /admin/, field: Version }
guarantees: [no-automatic-failback]
