// A peer gets an invalid certificate. In Permissive mode the Clustering page only flags it. In Enforce mode the peer
// cannot join.
import { message, scenario } from 'haywire'
import {
  replaceCertificate,
  changeClustering,
  enforce,
  expectCertificate,
  expectGreen,
  expectNotSaved,
  followingAlarms,
  lostPeerAlarms,
  restart,
  restartInOrder,
} from 'haywire/expressway'

/** What the Clustering page shows for each certificate. Only the first wording is documented. */
const judgements = { otherName: /^Invalid \(.*\bname\b/i, expired: /^Invalid/, unknownCa: /^Invalid/ }

export default scenario(
  {
    system: 'expressway',
    title: 'Invalid peer certificate: flagged in Permissive mode, blocks Enforce, and keeps the peer out if enforced',
    needs: ['second-peer', 'peers-by-name', 'certificates', 'own-certificate'],
    disruption: 'procedure',
    checks: [
      'gui-as-documented',
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'every-fault-proven-and-healed',
    ],
    covers: ['EXP-34', 'EXP-36', 'EXP-38'],
    timeout: '180min',
  },
  async t => {
    const { expressway, cluster, story } = t
    const { timeouts } = expressway
    const { primary, peer } = await expressway.roles()

    for (const [which, judgement] of Object.entries(judgements)) {
      t.stage('fault')
      await using wrong = await cluster.inject(replaceCertificate(peer, which as keyof typeof judgements))
      await restart(expressway, peer)
      t.stage('observe')
      await expectGreen(expressway, cluster.nodes, { rows: ['EXP-34'] })
      await expectCertificate(expressway, primary, peer, judgement, { rows: ['EXP-34'] })
      await expectNotSaved(expressway, primary, enforce, {
        what: message('step.enforce-with-invalid-certificate', 'Enforce with an invalid certificate'),
        rows: ['EXP-36'],
      })
      t.stage('heal')
      await wrong.heal()
      await restart(expressway, peer)
      await expectCertificate(expressway, primary, peer, /^Valid/, { rows: ['EXP-34'] })
    }

    t.stage('fault')
    const staying = cluster.nodes.filter(node => node !== peer)
    await using enforced = await cluster.inject(changeClustering(primary, enforce))
    await restartInOrder(expressway, primary)
    for (const which of ['unknownCa', 'otherName', 'expired'] as const) {
      t.stage('fault')
      await using stranger = await cluster.inject(replaceCertificate(peer, which))
      await restart(expressway, peer)
      t.stage('observe')
      await expressway.expectAlarms(staying, lostPeerAlarms, { besides: followingAlarms, rows: ['EXP-38'] })
      const change = await expressway.change(primary, `without-the-peer-${which}`)
      // These alarms are normal just after a restart, so wait for as long as the peer may take to join.
      await story.pause(message('step.peer-has-time-to-join', 'wait to see whether the peer joins'), timeouts.healthy)
      // Use only the console, because the XML API would be served with the invalid certificate.
      await expressway.expectToLack(peer, change, { by: ['console'], rows: ['EXP-38'] })
      await expressway.expectAlarms(staying, lostPeerAlarms, { besides: followingAlarms, rows: ['EXP-38'] })

      t.stage('heal')
      await stranger.heal()
      await restart(expressway, peer)
      await expectGreen(expressway, cluster.nodes, { rows: ['EXP-38'] })
      await expressway.expectToHave(peer, change, { rows: ['EXP-38'] })
    }
    await enforced.heal()
    await restartInOrder(expressway, primary)
  },
)
