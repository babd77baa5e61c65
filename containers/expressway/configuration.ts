// Generates the configuration that a peer reads at boot; see node/usr/lib/expressway/boot.
import type { UnfitReason } from '../../harness/systems/expressway/target.ts'
import type { Lab } from '../twin.ts'
import { addressesOf, variantOf, domain, fullName } from './peers.ts'

/** The settings that make a machine fail each precondition. */
const unfitBy: Record<UnfitReason, Record<string, string>> = {
  version: { VERSION: 'X14.0.6', RELEASE_DATE: '2022-03-09' },
  platform: { PLATFORM: 'Small' },
  role: { ROLE: 'E' },
  'name server': { DNS_SERVERS: '' },
  'time server': { NTP_SERVERS: '' },
  'never upgraded': { FRESH: 'yes' },
}

export function machineConf(lab: Lab, name: string): string {
  const { nodes, role, platform, clustered, knownBy, cycleS, version, unfit = {} } = variantOf(lab)
  const { password } = lab
  const isClustered = clustered.includes(name)
  const reason = unfit[name]
  const values = {
    SYSTEM_NAME: name,
    CLUSTER_NAME: isClustered ? `exp${role.toLowerCase()}-cluster.${domain}` : '',
    PEERS: isClustered
      ? clustered.map(peer => (knownBy === 'name' ? fullName(peer) : lab.address(peer))).join(' ')
      : '',
    DNS_SERVERS: lab.address('dns'),
    NTP_SERVERS: lab.address('ntp'),
    ROLE: role,
    LAN2: addressesOf(name, lab).lan2 ?? '',
    PLATFORM: platform,
    ADMIN_PASSWORD: password,
    // All peers must share the same secret.
    CLUSTER_KEY: password,
    CYCLE_S: cycleS,
    VERSION: version,
    RELEASE_DATE: '2023-03-01',
    SERIAL: `0A1B2C${nodes.indexOf(name)}`,
    ...(reason ? unfitBy[reason] : {}),
  }
  return Object.entries(values)
    .map(([key, value]) => `${key}=${value}\n`)
    .join('')
}
