// What Haywire reads from a peer's XML and REST APIs.
import { deniedLocation } from '../access/settings.ts'
import { deniedInXml } from '../parse/xml.ts'
import { alarmsByXml, busyPeersByRest, clusterDigest, peersByRest, primaryByXml, xmlAt } from '../access/api.ts'
import type { Kind } from './kind.ts'
import { busyResult, likeTheConsole, oneFact, alarmsResult } from './results.ts'

const xml = 'public monitoring plug-ins request `/getxml?location=…`'

export const apiReadings = {
  'alarms-by-xml': {
    called: 'the alarms as XML',
    source: xml,
    read: async ({ node, access, signal }) => alarmsResult(await alarmsByXml(node, access, signal)),
  },
  'cluster-settings-by-xml': {
    called: 'the cluster settings as XML',
    source: xml,
    sameDuringLoss: true,
    read: async ({ node, access, signal }) =>
      oneFact('primary', `peer ${await primaryByXml(node, access, signal)} is the configuration primary`),
  },
  'deny-list-by-xml': {
    called: 'the registration deny list as XML',
    source: xml,
    sameDuringLoss: true,
    listsTestData: true,
    read: parts =>
      likeTheConsole(parts, async names => {
        const text = await xmlAt(deniedLocation, parts.node, parts.target, parts.signal)
        return deniedInXml(text, names)
      }),
  },
  'cluster-by-xml': {
    called: 'the cluster configuration for comparing peers (`/alternatesconfiguration.xml`)',
    source: 'Cluster Creation and Maintenance Guide X15.4, Troubleshooting',
    // No facts: the digest may cover the run's test data.
    read: async ({ node, target, signal }) => ({ told: `digest ${await clusterDigest(node, target, signal)}` }),
  },
  'peers-by-rest': {
    called: 'the peer list in the REST API (`/api/v1/provisioning/common/cluster/peers`)',
    source: 'public scripts read `PeerAddress` there',
    sameDuringLoss: true,
    async read({ node, target, signal }) {
      const peers = await peersByRest(node, target, signal)
      if (peers.length === 0 && !target.alone) throw new Error('it lists no peer')
      return oneFact('peers', peers.join(', ') || 'none')
    },
  },
  'calls-by-rest': activeIn('call'),
  'registrations-by-rest': activeIn('registration'),
} satisfies Record<string, Kind>

function activeIn(resource: 'call' | 'registration'): Kind {
  return {
    called: `the ${resource}s in the REST API`,
    source: `public scripts read \`/api/management/status/${resource}/${resource}\``,
    async read({ node, target, signal }) {
      const peers = await busyPeersByRest(`${resource}/${resource}`, node, target, signal)
      return busyResult(peers, target)
    },
  }
}
