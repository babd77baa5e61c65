# The requirements in ZStack's document on management-node HA with a shared file system, in our own words.
# `source` is the document's section; "derived" means that the requirement follows from it but is not stated there.
# Each scenario lists the requirements that it proves in `covers`. `onlyOn` names the clusters that can prove a
# requirement, if no twin can. `notProvable` says why no scenario covers one.
document:
  title: 'ZStack 3.0.0, “Management Node VM High Availability (Shared File System)”, in Chinese'
rows:
  ZST-01:
    {
      statement: 'A cluster has 2N+1 nodes; three nodes tolerate the loss of one, and nothing is served without a majority',
      source: '1.2.6.1',
    }
  ZST-02:
    {
      statement: 'Each pair of nodes communicates on TCP port 8300, and nodes gossip on port 8301',
      source: '1.1.2, 1.2.6.2',
    }
  ZST-03:
    {
      statement: 'On each node, the storage network uses two network cards, bonded with LACP under a bridge',
      source: '1.2.2',
      onlyOn: 'a real cluster',
    }
  ZST-04:
    {
      statement: 'The management network is bonded the same way under a bridge; the data network is bonded without a bridge',
      source: '1.2.3, 1.2.4',
      onlyOn: 'a real cluster',
    }
  ZST-05: { statement: 'Every node reaches every other node on each network', source: '1.2.2, 1.2.3' }
  ZST-06:
    {
      statement: 'The switch ports of each bond are configured for LACP; otherwise the nodes do not reach each other reliably',
      source: '1.2.2',
      onlyOn: 'nodes with LACP bonds',
    }
  ZST-07:
    {
      statement: "Frames as large as the storage network's MTU (9000 bytes if supported) pass from end to end",
      source: '1.1.3',
    }
  ZST-08:
    {
      statement: 'The shared volume is mounted on all nodes, and each node sees what the others write',
      source: '1.2.5',
    }
  ZST-09:
    { statement: "An installation is refused if a node cannot see the management VM's image", source: '3.5, derived' }
  ZST-10:
    {
      statement: 'The virtualization packages are installed on every node',
      source: '1.2.6.1',
      onlyOn: 'a real cluster',
    }
  ZST-11: { statement: "The management VM's image is stored on the shared volume as mnvm.img", source: '1.2.6.2' }
  ZST-12: { statement: 'zsha config-sample FileConf writes a sample for a shared file system', source: '1.2.6.2, 3.7' }
  ZST-13: { statement: 'zsha config-sample CephConf writes a sample for Ceph', source: '3.7' }
  ZST-14: { statement: "zsha check-config accepts the cluster's current configuration", source: '3.4' }
  ZST-15:
    { statement: 'A configuration with fewer than 4 CPUs is refused, also by the installer', source: '1.2.6.2, 3.4' }
  ZST-16: { statement: 'A configuration with less than 8 GB of memory is refused', source: '1.2.6.2, 3.4' }
  ZST-17: { statement: 'ConsoleProxyOverriddenIP may be empty', source: '3.4' }
  ZST-18: { statement: 'ConsoleProxyOverriddenIP is refused if it is not an IPv4 address', source: '3.4' }
  ZST-19: { statement: 'All other fields are required', source: '3.4' }
  ZST-20:
    {
      statement: "The configuration holds the nodes and the VM's size, type, DNS servers, time servers, image folder and networks",
      source: '1.2.6.2',
    }
  ZST-21:
    {
      statement: 'If the nodes are in several subnets, the VM gets the address configured for the node that it starts on',
      source: '1.2.6.2',
      onlyOn: 'a real cluster whose management VM has an address for each node',
    }
  ZST-22:
    {
      statement: 'A node that is a time server does not synchronize with itself',
      source: '1.2.6.2',
      onlyOn: 'a real cluster with a node in ChronyServers',
    }
  ZST-23:
    {
      statement: "The VM's MAC address is unique in the network",
      source: '1.2.6.2',
      notProvable: "It is a requirement on the operator who writes the configuration; zsha cannot see other machines' addresses",
    }
  ZST-24:
    {
      statement: 'The VM is sized by the number of hosts and VMs that it manages',
      source: '1.2.6.2',
      notProvable: "The twin's VM has a fixed size, regardless of the configuration",
    }
  ZST-25:
    { statement: 'One command on one node checks every node, then installs the HA suite on all of them', source: '3.5' }
  ZST-26: { statement: 'An installation is refused if one node has a different root password', source: '3.2, 3.5' }
  ZST-27:
    { statement: "An installation is refused if one of the VM's bridges has no link on a node", source: '3.5, derived' }
  ZST-28:
    {
      statement: "zsha status shows the management VM's node, the nodes that run the HA services, the consul members, and whether the shared volume works",
      source: '1.2.6.2, 3.11',
    }
  ZST-29: { statement: 'The management VM runs on exactly one node', source: '1.2.6.2' }
  ZST-30: { statement: 'zsha status-conf shows the configuration as well as the status', source: '3.11' }
  ZST-31: { statement: 'zsha -h lists the sub-commands, but not reset-MNVM-password', source: '3.2, 3.14' }
  ZST-32: { statement: 'zsha -v prints the version', source: '3.3' }
  ZST-33:
    {
      statement: 'The platform is set up in its web UI at port 5000, with an image server and a primary storage on the shared file system',
      source: '1.2.6.2',
    }
  ZST-34:
    {
      statement: 'The guest agent in the VM is replaced by a newer one',
      source: '1.2.7.1',
      notProvable: "The agent is the vendor's own program, and no document describes its behaviour",
    }
  ZST-35:
    {
      statement: 'To upgrade the HA suite, export the configuration, stop the suite and install the new version with that configuration; all nodes then have the new version',
      source: '1.2.7.2',
    }
  ZST-36:
    {
      statement: "zsha migrate with a node's address live-migrates the management VM to that node within seconds, and shows its progress",
      source: '1.2.8, 3.9',
    }
  ZST-37: { statement: "zsha migrate also accepts a node's name", source: '3.9' }
  ZST-38:
    { statement: "zsha migrate to the management VM's current node is refused, and the VM stays", source: '1.2.8' }
  ZST-39: { statement: 'zsha migrate to a machine outside the cluster is refused, and the VM stays', source: '1.2.8' }
  ZST-40:
    {
      statement: 'The management VM can only be migrated to a working node; if the destination is off, the VM stays',
      source: '1.2.8 (derived)',
    }
  ZST-41: { statement: 'An imported configuration takes effect when the VM is halted from inside', source: '1.2.9' }
  ZST-42:
    {
      statement: 'Importing a configuration with too small a VM is refused, and the configuration is unchanged',
      source: '1.2.9, 3.4',
    }
  ZST-43: { statement: 'The address of a node cannot be changed by an import', source: '1.2.9' }
  ZST-44:
    {
      statement: 'The bridge in the configuration needs changing only if it has a different name',
      source: '1.2.9',
      notProvable: 'It is advice, not behaviour',
    }
  ZST-45: { statement: 'The root password is changed inside the VM', source: '1.2.9' }
  ZST-46:
    {
      statement: "If the configuration allows it, zsha reset-MNVM-password restores the VM's default root password",
      source: '1.2.9, 3.14',
    }
  ZST-47: { statement: 'If the configuration does not allow it, the password is not reset', source: '1.2.9' }
  ZST-48: { statement: 'zsha uninstall without its long option warns, and does nothing', source: '3.6' }
  ZST-49:
    {
      statement: 'After zsha stop, zsha uninstall with its long option removes the HA suite and its services from all nodes, and leaves the image',
      source: '3.6, 1.3.1',
    }
  ZST-50: { statement: 'Logs are in /var/log/z', source: '1.3.2' }
  ZST-51:
    {
      statement: 'A node without the management VM is put into maintenance mode, shut down and powered off; the VM stays where it is',
      source: '2.1.1.1.1',
    }
  ZST-52:
    {
      statement: 'Before maintenance of its node, the management VM is migrated to another node, and the UI stays reachable throughout',
      source: '2.1.1.1.2',
    }
  ZST-53:
    {
      statement: 'After maintenance, a node is powered on, rejoins the cluster and is enabled in the UI',
      source: '2.1.1.2',
    }
  ZST-54:
    {
      statement: 'Before the whole cluster is shut down, the global HA switch of business VMs is set to false in the global settings',
      source: '2.1.2.1',
    }
  ZST-55: { statement: 'Then all hosts are set to maintenance mode, which stops the business VMs', source: '2.1.2.1' }
  ZST-56:
    {
      statement: 'zsha stop on one node stops the management VM and the HA services on all nodes; consul keeps running',
      source: '2.1.2.1, 3.12',
    }
  ZST-57: { statement: 'Then the nodes are shut down and powered off', source: '2.1.2.1' }
  ZST-58:
    {
      statement: 'When all nodes have booted, zsha start on one node starts the HA services on all nodes, any stopped consul, and the management VM',
      source: '2.1.2.2, 3.13',
    }
  ZST-59:
    {
      statement: 'zsha status then shows the management VM running, and the HA services on all nodes',
      source: '2.1.2.2',
    }
  ZST-60: { statement: 'The hosts are enabled again one at a time', source: '2.1.2.2' }
  ZST-61: { statement: 'Finally, the global HA switch of business VMs is set to true', source: '2.1.2.2' }
  ZST-62: { statement: 'A business VM with HA level NeverStop then starts automatically', source: '2.1.2.2' }
  ZST-63:
    { statement: 'A business VM with HA level None stays stopped until it is started manually', source: '2.1.2.2' }
  ZST-64:
    {
      statement: 'When a node without the management VM loses power, the VM stays where it is, and the host is shown as lost',
      source: '2.2.1.1.1',
    }
  ZST-65:
    {
      statement: 'Once that node is powered on, it rejoins the cluster and its host reconnects, without any action in the UI',
      source: '2.2.1.1.1',
    }
  ZST-66:
    {
      statement: "When the management VM's node loses power, zsha status on another node shows the VM running elsewhere, and the UI responds at the same address",
      source: '2.2.1.1.2',
    }
  ZST-67:
    {
      statement: 'When a lost node is powered on, it rejoins the cluster and reconnects, and the management VM stays where it is',
      source: '2.2.1.1.2',
    }
  ZST-68:
    {
      statement: 'When a node without the management VM loses the management and storage networks, the VM stays, the other nodes report the node lost, and it rejoins when its links return',
      source: '2.2.1.2.1',
    }
  ZST-69:
    {
      statement: "When the management VM's node loses both networks, another node runs the VM, and there is exactly one copy of it",
      source: '2.2.1.2.2',
    }
  ZST-70: { statement: 'Losing the data network causes no failover', source: '2.2.1.2' }
  ZST-71:
    { statement: 'Losing one link of a bonded pair has no effect', source: '2.2.1.2', onlyOn: 'machines with bonds' }
  ZST-72:
    {
      statement: 'With two nodes lost, the management VM does not run; when they are back, it runs and all hosts are connected',
      source: '2.2.2',
    }
  ZST-73:
    {
      statement: 'A destroyed node is replaced by a newly installed machine: the HA suite is installed again with the exported configuration, and the host reconnected',
      source: '2.3.1',
    }
  ZST-74:
    {
      statement: 'Two destroyed nodes out of three cannot be replaced; that needs a cluster of at least five nodes',
      source: '2.3.2',
      notProvable: 'The document only says that there is no procedure; ZST-72 shows that nothing runs without a majority',
    }
  ZST-75: { statement: 'Five nodes tolerate the loss of two', source: '2.3.2 (derived)' }
  ZST-76:
    {
      statement: 'A business VM with HA level NeverStop restarts on another host when its host is lost',
      source: '1.1.2',
    }
  ZST-77:
    {
      statement: 'Without HA, hosts synchronize their clocks with the servers in zstack.properties',
      source: '1.2.6.2',
      notProvable: 'The twin has no deployment without HA, and no chrony',
    }
  ZST-78:
    {
      statement: 'A management VM that is stopped from outside, for example by virsh destroy, is restarted',
      source: 'derived: 1.2.9',
    }
  ZST-79:
    {
      statement: "When consul is stopped on the management VM's node, the VM fails over to another node",
      source: 'derived: 1.1.2',
    }
  ZST-80:
    {
      statement: 'When consul is stopped on another node, the management VM stays where it is',
      source: 'derived: 1.2.6.1',
    }
  ZST-81:
    {
      statement: 'An isolated node that is still running stops its copy of the management VM, so there are never two copies',
      source: '1.1.2, 1.2.6.1 (derived)',
    }
  ZST-82: { statement: 'Each sample configuration has a different MAC address', source: '1.2.6.2' }
  ZST-83: { statement: 'zsha migrate can be entered on any node', source: '1.2.8' }
  ZST-84: { statement: "The nodes' root passwords may be changed once the suite is installed", source: '1.2.6.2' }
  ZST-85:
    {
      statement: 'Nodes are installed as compute nodes, with hardware virtualization enabled',
      source: '1.2.1',
      notProvable: "It is a requirement on the operator who installs the machines; a twin's nodes are containers",
    }
  ZST-86: { statement: 'The shared volume is mounted again after a node boots', source: '1.2.5' }
  ZST-87:
    {
      statement: 'The folders for images and for business VM disks are also mounted on each node',
      source: '1.2.5',
      onlyOn: 'a real cluster that keeps both on a shared file system',
    }
  ZST-88:
    {
      statement: 'Logs are rotated daily and at a certain size',
      source: '1.3.2',
      notProvable: 'A run would have to last for days, and the manual gives neither the size nor the names of rotated files',
    }
