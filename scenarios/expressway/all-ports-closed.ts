// A firewall blocks every cluster port but no client port: the peers are partitioned and keep serving.
import { message, scenario } from 'haywire'
import { losePeers } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'All cluster ports blocked: peers keep serving, and the primary’s configuration wins afterwards',
    needs: ['second-peer', 'root-shell', 'nft'],
    disruption: { failure: 'partition', affects: 'standby' },
    checks: ['endpoints-stay-registered', 'no-write-fails'],
    exemptions: [
      {
        checks: ['endpoints-are-served'],
        during: 'fault',
        why: message('exemption.no-lookups', 'calls may fail while peers cannot look up each other’s registrations'),
      },
    ],
    covers: ['EXP-18', 'EXP-32', 'EXP-33', 'EXP-58'],
  },
  async t => {
    await losePeers(t.expressway, {
      rows: ['EXP-18'],
      fault: node => closePorts(node, ['tcp 4371', 'tcp 4372', 'udp 1719']),
      runOn: true,
    })
  },
)
