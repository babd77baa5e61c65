// A peer receives nothing from the others but can still send, as when one fibre of a pair breaks. Both sides must treat
// that as a lost peer.
import { message, scenario } from 'haywire'
import { losePeers } from 'haywire/expressway'
import { isolate } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'One-way partition of a peer (inbound): both sides detect the loss and the recovery',
    needs: ['second-peer', 'packet-filter'],
    disruption: { failure: 'partition', affects: 'standby' },
    checks: ['endpoints-stay-registered', 'no-write-fails'],
    exemptions: [
      {
        checks: ['endpoints-are-served'],
        during: 'fault',
        why: message('exemption.no-lookups', 'calls may fail while peers cannot look up each other’s registrations'),
      },
    ],
    covers: ['EXP-56', 'EXP-32', 'EXP-33', 'EXP-58'],
  },
  async t => {
    await losePeers(t.expressway, {
      rows: ['EXP-56'],
      fault: (node, others) => isolate(node, { peers: others, direction: 'in' }),
      runOn: true,
    })
  },
)
