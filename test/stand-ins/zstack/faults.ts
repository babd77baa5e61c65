// Ways of being broken, for `start --broken NAME`. A harness has to turn red for each.

export const faults = {
  'both-serve': 'a node that is cut off keeps its management VM running while another node starts it, too',
  'no-takeover': 'no other node starts the management VM when its node is lost',
  'no-return': 'a node that lost its power starts, but its HA services do not',
  'minority-serves': 'one node of three alone runs the management VM',
  'lost-writes': 'the management server confirms changes before they are on disk, and loses them with its node',
  'stale-configuration': 'one node keeps the first configuration and exports that',
  'console-disagrees': '`zsha status` names a node that does not run the management VM',
  'page-disagrees': 'the web page shows a lost host as connected, other than the API',
  'keeps-address': 'with --subnets, the management VM has the same address on every node',
  'package-missing': 'one node lacks qemu-img-ev',
  'own-time-source': 'the node that is the time server synchronizes with itself',
  'images-not-mounted': "one node has not mounted the image server's folder",
} as const
