# The active/passive pair of https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/
# Fencing is off, because Compose offers no fence device, and by default Pacemaker then starts no resource.
x-node: &node
  image: '${CONTRACT_IMAGE:-haywire/contract-pacemaker:newest}'
  init: true
  tmpfs: [/run]
  shm_size: 256m
  command: sh -c 'mkdir /run/resource-agents && nginx && corosync && exec pacemakerd'
  cap_add: [NET_ADMIN, NET_RAW, IPC_LOCK]

services:
  pcmk-1: { <<: *node, hostname: pcmk-1, networks: { default: { ipv4_address: 10.94.2.2 } } }
  pcmk-2: { <<: *node, hostname: pcmk-2, networks: { default: { ipv4_address: 10.94.2.3 } } }

networks:
  default:
    ipam: { config: [{ subnet: 10.94.2.0/24 }] }
