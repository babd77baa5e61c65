# The requirements in Cisco's document on Expressway clusters, in our own words. `source` is the document's section;
# "derived" means inferred from it, not stated. Each scenario lists the requirements that it proves in `covers`.
# `onlyOn` names the clusters that can prove a requirement, if no twin can. `notProvable` says why no scenario
# covers one.
document:
  title: 'Cisco, “Che cos’è il cluster Expressway e come funziona” (What an Expressway cluster is and how it works)'
rows:
  EXP-01:
    statement: 'A cluster has up to six peers'
    source: 'Specifications; Add peers to the cluster'
  EXP-02:
    statement: 'There is no field for a seventh peer, and the peer list may have no gaps'
    source: 'Specifications, derived'
  EXP-03:
    statement: >-
      A cluster has up to four times the capacity of one peer, or five times since X14.2; further peers add only
      resilience
    source: 'Capacity'
  EXP-04:
    statement: 'A cluster of small VMs has no more capacity than one of them'
    source: 'Capacity'
  EXP-05:
    statement: >-
      A cluster of four accepts the calls, and reports the registrations, that the capacity table gives for its platform
    source: 'Capacity, table'
  EXP-06:
    statement: 'Expressway-C and Expressway-E cannot be in the same cluster'
    source: 'Requirements'
  EXP-07:
    statement: 'Peers with different software versions do not replicate'
    source: 'Requirements'
  EXP-08:
    statement: 'Peers must run on equivalent platforms; a machine on a different platform does not join'
    source: 'Requirements'
  EXP-09:
    statement: 'The round-trip time between peers may be up to 80 ms'
    source: 'Requirements'
  EXP-10:
    statement: 'If H.323 is off, an alarm asks for it to be turned on, and clears once it is'
    source: 'Requirements; Common alarms'
  EXP-11:
    statement: 'All peers have the same option keys, except for licence keys'
    source: 'Requirements'
    onlyOn: 'a real cluster with option keys'
  EXP-12:
    statement: 'There is no NAT between peers'
    source: 'Requirements'
    notProvable: 'the document forbids NAT but does not say how such a cluster behaves, so there is nothing to check'
  EXP-13:
    statement: 'An Expressway-E with one network card is clustered by its public address'
    source: 'Requirements'
    onlyOn: 'real Expressway-E peers with one network card and a public address'
  EXP-14:
    statement: 'An Expressway-E with two network cards is clustered by its internal address'
    source: 'Requirements'
  EXP-15:
    statement: 'A machine without DNS or NTP servers cannot be clustered'
    source: 'Requirements'
  EXP-16:
    statement: 'The web UI marks per-peer settings with a dagger'
    source: 'Important elements of a page'
  EXP-17:
    statement: 'Before X8.8, peers communicated over IPsec, on different ports'
    source: 'Cluster connections before X8.8'
    notProvable: 'the twin simulates a later version, which uses the current ports'
  EXP-18:
    statement: 'Peers use TCP port 4371 for recovery, 4372 for replication and UDP port 1719 for bandwidth updates'
    source: 'Cluster connections from X8.8 on'
  EXP-19:
    statement: 'If port 4372 is blocked between two peers, both raise alarms 20006 and 20004'
    source: 'Log details, derived from the ports'
  EXP-20:
    statement: 'If only port 1719 is blocked between peers, they keep replicating'
    source: 'Log details, derived from the ports'
  EXP-21:
    statement: >-
      System > Clustering shows the cluster name, the primary, the TLS verification mode, the IP version and the peers
    source: 'Create a cluster 3'
  EXP-22:
    statement: 'After a restart, a cluster of one shows its peer as `This system`'
    source: 'Create a cluster 4 to 7'
  EXP-23:
    statement: 'More peers can be added only after a cluster of one exists'
    source: 'Create a cluster, note'
  EXP-24:
    statement: 'If TLS verification is enforced, peers are listed by name, not by IP address'
    source: 'Create a cluster 3'
  EXP-25:
    statement: 'A new peer is shown as `Unknown`, then as `Failed`, until it has joined'
    source: 'Add peers to the cluster 1 to 4'
  EXP-26:
    statement: 'Every peer has the same addresses in the same order, and the same primary, cluster name and modes'
    source: 'Add peers to the cluster 5 to 7'
  EXP-27:
    statement: 'A newly added peer has alarm 20004 until it is restarted'
    source: 'Add peers to the cluster 8, 9'
  EXP-28:
    statement: 'After replication, a new peer has the primary’s configuration and the cluster database is active'
    source: 'Add peers to the cluster 10, 11'
  EXP-29:
    statement: 'Each peer is shown with its certificate status, and with the name and address under which it is active'
    source: 'Add peers to the cluster 12'
  EXP-30:
    statement: 'Every peer reports success within minutes of a change to the cluster'
    source: 'Restart sequence, note'
  EXP-31:
    statement: 'A peer that lists the addresses in a different order is out of sync with the primary, and reports it'
    source: 'Add peers to the cluster, table, derived'
  EXP-32:
    statement: 'A change on a peer other than the configuration primary is overwritten by the next replication'
    source: 'Create a cluster; the configuration is copied from the primary about every 2 minutes'
  EXP-33:
    statement: 'A change on the configuration primary reaches all peers with the next replication'
    source: 'Add peers to the cluster 10 to 12'
  EXP-34:
    statement: 'In Permissive mode, a certificate with the wrong name is flagged and the cluster still works'
    source: 'Enforce TLS verification'
  EXP-35:
    statement: 'The TLS verification mode set on the primary replicates to all peers, and each raises alarm 20007'
    source: 'Enforce TLS verification 1 to 3; Log details'
  EXP-36:
    statement: 'TLS verification cannot be enforced while a peer’s certificate is invalid'
    source: 'Enforce TLS verification, caution'
  EXP-37:
    statement: >-
      After the primary and then each other peer is restarted, TLS verification is enforced and every status is green
    source: 'Enforce TLS verification 4 to 6'
  EXP-38:
    statement: >-
      In Enforce mode, a peer is refused if its certificate has an unknown CA or the wrong name, or has expired
    source: 'Enforce TLS verification, derived'
  EXP-39:
    statement: 'Another peer can be made primary, whether or not the former primary is reachable'
    source: 'Change the primary peer 1 to 3'
  EXP-40:
    statement: 'Once the new primary is set on every peer, the cluster database is active'
    source: 'Change the primary peer 4 to 10'
  EXP-41:
    statement: 'Peers that disagree about which one is primary raise an alarm'
    source: 'Alarms and warnings'
  EXP-42:
    statement: 'Peers can be changed from IP addresses to names, one at a time'
    source: 'Change the cluster to use names'
  EXP-43:
    statement: 'An address mapping set on the primary replicates to all peers'
    source: 'Cluster address mapping 1 to 3'
  EXP-44:
    statement: 'Peers consult the address mapping before DNS'
    source: 'Cluster address mapping'
  EXP-45:
    statement: 'If TLS verification is enforced, certificates are checked against the names in the mapping'
    source: 'Cluster address mapping'
  EXP-46:
    statement: 'Public DNS must not map the peers’ public names to private addresses'
    source: 'Cluster address mapping, caution'
    notProvable: 'this is advice about external DNS, not behaviour of the cluster'
  EXP-47:
    statement: 'An Expressway-E with one network card, no NAT and a public address can be clustered using DNS'
    source: 'Clusters with one network card'
    onlyOn: 'real Expressway-E peers with one network card and a public address, listed by name'
  EXP-48:
    statement: 'A peer whose addresses are all cleared announces a factory reset'
    source: 'What triggers a factory reset'
  EXP-49:
    statement: 'Entering the same addresses in the same order cancels the factory reset'
    source: 'What triggers a factory reset, tip'
  EXP-50:
    statement: >-
      A factory reset deletes everything except the LAN 1 address, accounts, SSH keys, option keys, and HTTPS and SSH
      access
    source: 'What triggers a factory reset'
  EXP-51:
    statement: 'From X12.6 on, a factory reset also removes the server certificate'
    source: 'What triggers a factory reset, note'
  EXP-52:
    statement: 'A machine that was never upgraded cannot be reset, and reports it'
    source: 'Failed factory reset'
  EXP-53:
    statement: >-
      Peers are restarted one at a time, the primary first, and every status is green again after each restart
    source: 'Restart sequence'
  EXP-54:
    statement: 'In each replication cycle, the primary logs that it is the cluster master'
    source: 'Log details'
  EXP-55:
    statement: 'In each replication cycle, every other peer logs that its configuration is up to date'
    source: 'Log details'
  EXP-56:
    statement: >-
      A peer that loses another keeps serving and raises alarms 20006 (database cannot replicate) and 20004 (peer
      unreachable)
    source: 'Log details, a peer disconnects; Background information, resilience'
  EXP-57:
    statement: 'A lost peer’s gatekeeper times out, and the timeout is logged'
    source: 'Log details, a peer disconnects'
  EXP-58:
    statement: >-
      When the lost peer returns, both alarms clear and the cluster database is active again, with no manual action
    source: 'Restart sequence; derived from the alarms’ causes'
  EXP-59:
    statement: 'A replication error alarm asks for a manual synchronization of the configuration'
    source: 'Alarms and warnings'
  EXP-60:
    statement: 'xCommand ForceConfigUpdate replicates the primary’s configuration at once, and the alarm clears'
    source: 'Alarms and warnings 1 to 3'
  EXP-61:
    statement: 'Peers that were upgraded in the wrong order replicate again after the primary is upgraded a second time'
    source: 'Alarms and warnings, system key'
  EXP-62:
    statement: 'A peer whose database has failed is restored from its own backup and rejoins the cluster'
    source: 'Common alarms'
  EXP-63:
    statement: 'If restoring the backup does not help, the database is destroyed first'
    source: 'Common alarms, second method'
  EXP-64:
    statement: 'xCommand ForceSystemKeyUpdate repairs the system key of a standalone peer'
    source: 'System key issues'
    notProvable: >-
      a standalone peer loses its key only through disk damage, and no document says which file holds the key
  EXP-65:
    statement: 'In a cluster, xCommand ForceSystemKeyUpdate is run on a peer without the alarm, and repairs the others'
    source: 'System key issues'
  EXP-66:
    statement: >-
      SIP endpoints of a peer that is lost or in maintenance mode register with another, and can call through any peer
    source: 'Background information, resilience'
  EXP-67:
    statement: 'A change of the TLS verification mode is logged on each peer, with the resulting alarm'
    source: 'Log details, TLS enforcement'
  EXP-68:
    statement: 'Each peer can be backed up and restored'
    source: 'Notes on backups'
  EXP-69:
    statement: 'A cluster is upgraded with the primary first'
    source: 'Alarms and warnings, derived'
  EXP-70:
    statement: 'The administrator’s console is reached over SSH, and its commands are case-insensitive'
    source: 'System key issues 1, 2'
  EXP-71:
    statement: 'Diagnostic logging can be turned on, with packet captures'
    source: 'Log details'
  EXP-72:
    statement: 'A snapshot for Cisco’s support can be taken on a peer, even if its database has failed'
    source: 'Common alarms, first step'
  EXP-73:
    statement: 'A machine that could not be reset can be reset after an upgrade'
    source: 'Failed factory reset, first option'
  EXP-74:
    statement: 'A machine that could not be reset can be reset once the software is in its factory reset folder'
    source: 'Failed factory reset, second option'
  EXP-75:
    statement: 'The web UI marks required fields with a star'
    source: 'Important elements of a page'
  EXP-76:
    statement: 'Settings marked with a dagger do not replicate to other peers'
    source: 'Important elements of a page'
  EXP-77:
    statement: 'If one peer can route a call to a destination, all peers can'
    source: 'Specifications'
  EXP-78:
    statement: 'Peers share zones, routing rules and FindMe settings'
    source: 'Background information, capacity'
    onlyOn: 'a real cluster with a zone and a search rule'
  EXP-79:
    statement: 'If certificates are not verified, a cluster can use private addresses without a mapping'
    source: 'Cluster address mapping, note'
  EXP-80:
    statement: 'Each Expressway-E’s certificate contains its public name, which resolves in public DNS'
    source: 'Cluster address mapping'
    notProvable: 'this concerns certificates and DNS for remote access, which a twin does not have'
  EXP-81:
    statement: 'The request to a lost peer’s gatekeeper is retransmitted before it times out'
    source: 'Log details, a peer disconnects'
  EXP-82:
    statement: 'A peer logs that it will query names that DNS could not resolve again after 300 s'
    source: 'Log details, a peer disconnects'
    onlyOn: 'a real cluster with a root shell, whose developer log has that line'
  EXP-83:
    statement: >-
      A cluster of four has the RMS licences, MRA registrations and TURN relays that the capacity table gives
    source: 'Capacity, table'
    notProvable: >-
      these are upper limits that no documented page or command reports, and reaching them takes up to 2000 purchased
      licences, and a Unified CM with up to 20,000 remote clients
  EXP-84:
    statement: 'Peers share bandwidth usage'
    source: 'Background information, capacity'
    onlyOn: 'a real Expressway-C cluster with a call in progress'
  EXP-85:
    statement: 'A cluster can use IPv6 instead of IPv4'
    source: 'Create a cluster 3'
    onlyOn: 'a cluster whose IP version is IPv6'
  EXP-86:
    statement: 'A peer that cannot find its own or the primary’s configuration file raises a replication error alarm'
    source: 'Alarms and warnings'
    notProvable: >-
      no document says which file that is or how it gets lost, so neither Haywire nor an operator can cause the alarm
