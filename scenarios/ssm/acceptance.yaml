# The requirements in Cisco's HA document for SSM On-Prem 8, in our own words. `source` gives the document's part and
# step (A: accounts demonstration; B: product registration demonstration; "derived": inferred from its samples, not
# stated). Each scenario lists the requirements it proves in `covers`. `notProvable` says why the twin cannot prove a
# requirement yet.
document:
  title: 'Cisco, “SSM On-Prem 8.x High Availability Cluster” (article 217212)'
  parts:
    A: account synchronization during failover and fallback
    B: product registration during failover and fallback
rows:
  SSM-01:
    {
      statement: 'HA is deployed with ha_generatekeys, ha_provision_standby and ha_deploy, in that order; the console offers exactly seven completions for ha_',
      source: 'A, High Availability; Fallback 2',
    }
  SSM-02:
    {
      statement: 'A healthy cluster shows Normal, heartbeat Connected, the VIP, and the two servers with role, public address, node name and state',
      source: 'A, High Availability 1',
    }
  SSM-03: { statement: 'The High Availability page has the tabs Host and Event Logs', source: 'A, High Availability 1' }
  SSM-04:
    {
      statement: 'System Information shows memory, disk and version of the active server, and -- for the standby',
      source: 'A, Failover 11',
    }
  SSM-05:
    {
      statement: 'The admin workspace shows its ten tiles under the title Smart Software Manager On-Prem',
      source: 'A, Failover 11',
    }
  SSM-06:
    {
      statement: 'System Health shows server name, version, uptime, resources, interface rates, alerts and connected users',
      source: 'B, Failover 5',
    }
  SSM-07:
    {
      statement: 'Synchronization lists accounts with last and due time, thirty days apart, and their alerts',
      source: 'A, High Availability 2',
    }
  SSM-08:
    {
      statement: 'On the active server ha_status reports replication master, names the standby with its public address and shows one streaming row with zero lags',
      source: 'A, High Availability 3; Failover 2',
    }
  SSM-09:
    {
      statement: 'On the standby ha_status reports replication slave, names the active server, shows no rows and a replay location',
      source: 'A, High Availability 3; Failover 2',
    }
  SSM-10:
    {
      statement: 'Replication runs over the heartbeat network, while the role line names public addresses',
      source: 'A, Failover 2',
    }
  SSM-11:
    { statement: 'ha_cluster_stop stops pacemaker, then corosync, and the prompt returns', source: 'A, Failover 1' }
  SSM-12:
    {
      statement: 'After the stop the GUI answers at the VIP, and the stopped server serves no GUI',
      source: 'A, Failover 3',
    }
  SSM-13:
    {
      statement: 'After the stop the other server is shown as Active Server and the stopped one as Standby Server',
      source: 'A, Failover 4, 6',
    }
  SSM-14:
    {
      statement: 'After the stop the page shows Degraded, Disconnected, and the standby tile Degraded. (The icon on the link has no text; see the screenshot)',
      source: 'A, Failover 5; Fallback 6',
    }
  SSM-15:
    {
      statement: 'On the stopped server ha_status reports that the cluster and the database service are not running',
      source: 'A, Fallback 2',
    }
  SSM-16:
    {
      statement: 'The surviving server may list a failed monitor action for the database',
      source: 'A, Failover 2',
      optional: true,
    }
  SSM-17:
    {
      statement: 'Around the switchover the role line of the surviving server may be out of date',
      optional: true,
      source: 'A, Failover 2',
    }
  SSM-18: { statement: 'After the failover accounts synchronize with Cisco Software Central', source: 'A, Failover 7' }
  SSM-19:
    {
      statement: 'While HA is active the network page offers View Interface instead of Edit Interface',
      source: 'B, Failover (fr)',
    }
  SSM-20: { statement: 'ha_cluster_start starts corosync, then pacemaker', source: 'A, Failover 8' }
  SSM-21:
    { statement: 'The restarted server reports that it is replication slave of its peer', source: 'A, Failover 9, 10' }
  SSM-22:
    {
      statement: 'The surviving server reports that it is replication master of the rejoined server, shows one row, and keeps its last replay location',
      source: 'A, Failover 10',
    }
  SSM-23:
    {
      statement: 'With the server back the page shows Normal and Connected, and the roles do not change: no automatic failback',
      source: 'A, Failover 11',
    }
  SSM-24:
    {
      statement: 'A new account created and activated on the active server is listed as Active',
      source: 'A, Failover 12',
    }
  SSM-25:
    {
      statement: 'The standby serves no GUI on its own address, even when the cluster is healthy',
      source: 'A, Failover 13',
    }
  SSM-26:
    {
      statement: 'Stopping HA on the second server moves the service back to the first; its GUI is down, the VIP answers',
      source: 'A, Fallback 1, 3',
    }
  SSM-27:
    {
      statement: 'After the fallback stop the first server is shown Active, the second as Degraded standby, heartbeat Disconnected',
      source: 'A, Fallback 4-6',
    }
  SSM-28:
    { statement: 'The account created on the second server is present after the fallback', source: 'A, Fallback 7' }
  SSM-29:
    {
      statement: 'After the fallback stop the GUI answers at the VIP and not at the second server',
      source: 'A, Fallback 8',
    }
  SSM-30:
    {
      statement: 'With the second server back the first is master with one streaming row and the second its slave',
      source: 'A, Fallback 9, 10',
    }
  SSM-31:
    {
      statement: 'After the fallback the page shows Normal and Connected with the original roles',
      source: 'A, Fallback 11',
    }
  SSM-32:
    { statement: 'After the fallback the account synchronizes with Cisco Software Central', source: 'A, Fallback 12' }
  SSM-33:
    {
      statement: 'Host Common Name must equal the host of the destination URL that products use',
      source: 'B, High Availability 3, 4',
    }
  SSM-34: { statement: 'With two address families Host Common Name must be an FQDN', source: 'B, High Availability 4' }
  SSM-35:
    {
      statement: 'Certificates take a new common name only after a synchronization',
      source: 'B, High Availability 5, 6',
    }
  SSM-36:
    {
      statement: 'Without that synchronization a product cannot register to the new name',
      source: 'B, High Availability 7',
    }
  SSM-37:
    {
      statement: 'Product Instances lists the registered products with type, last contact and alerts',
      source: 'B, High Availability 8',
    }
  SSM-38:
    { statement: 'Licenses lists purchased, in use and balance, with their alerts', source: 'B, High Availability 9' }
  SSM-39:
    {
      statement: 'After the failover a product registers through the VIP using Transport Gateway',
      source: 'B, Failover 6, 7',
    }
  SSM-40:
    {
      statement: 'A second product registers with a token, and shows how many days remain to buy licences',
      source: 'B, Failover 8-10',
    }
  SSM-41: { statement: 'A product offers Direct, Transport Gateway and Proxy as transport', source: 'B, Failover 8' }
  SSM-42:
    {
      statement: 'After both registrations four instances are listed and licence counts add up',
      source: 'B, Failover 11, 12',
    }
  SSM-43:
    {
      statement: 'In the second demonstration the failed-over page shows the same five observations',
      source: 'B, Failover 2-5',
    }
  SSM-44:
    {
      statement: 'In the second demonstration the rejoined server is the standby of a Normal cluster',
      source: 'B, Failover 13-16',
    }
  SSM-45: { statement: 'The fallback works in the second demonstration too', source: 'B, Fallback 1-10' }
  SSM-46:
    {
      statement: 'After the fallback all instances, counts and last contacts are unchanged',
      source: 'B, Fallback 11, 12',
    }
  SSM-47:
    {
      statement: 'ha_teardown on the second server destroys its HA configuration and leaves it stand-alone',
      source: 'Downgrade 5-8',
    }
  SSM-48: { statement: 'Any answer other than yes to ha_teardown changes nothing', source: 'Downgrade (derived)' }
  SSM-49: { statement: 'After the teardown ha_status reports that HA is not enabled', source: 'Downgrade 7, 10' }
  SSM-50: { statement: 'The teardown affects only the local server', source: 'Downgrade 5' }
  SSM-51:
    {
      statement: 'The teardown of the first server leaves it stand-alone, without the HA widget',
      source: 'Downgrade 9-11',
    }
  SSM-52: { statement: 'The torn-down second server cannot be used in a cluster again', source: 'Downgrade 3' }
  SSM-53:
    {
      statement: 'After the teardown the common name is that of the first server, with the same rules',
      source: 'What next 1-4',
    }
  SSM-54: { statement: 'A stand-alone server does not answer at the VIP', source: 'Downgrade (derived)' }
  SSM-55:
    {
      statement: 'An unplanned loss of the active server has the same outcome as a planned stop: the standby takes over, and the lost server rejoins as standby',
      source: 'not in the document: what an operator would expect',
    }
  SSM-56:
    {
      statement: 'A server that has become stand-alone still shows when each account was synchronized',
      source: 'Downgrade 11, the page Synchronization',
    }
