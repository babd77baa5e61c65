// Peers share lists and single settings. Changes and deletions on the primary must take effect on every peer, and a
// deletion on a subordinate must be reverted. Per-peer settings must not replicate.
import { message, scenario, type ClusterNode } from 'haywire'
import {
  deniedOn,
  expectDenied,
  expectFollowing,
  expectForgotten,
  expectRegistrationsFor,
  expectRouted,
  expectSetting,
  registerAndVanish,
  setting,
  Unreadable,
  type Expressway,
} from 'haywire/expressway'

/** The longest registration that a peer grants to a SIP endpoint, in seconds. */
const refresh = 'SIP Registration Standard Refresh Maximum'
const policy = 'Registration RestrictionPolicy Mode'
/** The default is 60. */
const shorter = 50
/** A per-peer setting, which the web UI marks with a dagger. */
const ownName = 'SystemUnit Name'

export default scenario(
  {
    system: 'expressway',
    title: 'Settings changed and deleted: the primary’s changes replicate, a subordinate’s deletion is reverted',
    needs: ['second-peer'],
    uses: ['sip'],
    disruption: { failure: 'degraded', affects: 'all' },
    workload: false,
    covers: ['EXP-32', 'EXP-33', 'EXP-58', 'EXP-76', 'EXP-77'],
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, others, peer } = await expressway.roles()

    t.stage('steady')
    const removed = await expressway.change(primary, 'removed-on-the-primary')
    const kept = await expressway.change(primary, 'removed-on-a-subordinate')
    await expressway.expectToHave(others, [removed, kept], { rows: ['EXP-33'] })

    t.stage('fault')
    await expressway.withdraw(primary, removed)
    await expressway.withdraw(peer, kept)
    const name = `${primary.name}-renamed`
    await using named = await cluster.inject(setting(primary, ownName, name))
    await using set = await cluster.inject(setting(primary, refresh, String(shorter)))
    t.stage('observe')
    await expressway.expectToLack(cluster.nodes, removed, { rows: ['EXP-33'] })
    await expressway.expectToHave(cluster.nodes, kept, { rows: ['EXP-32'] })
    await expectSetting(expressway, others, refresh, String(shorter), { rows: ['EXP-33'] })
    // That setting was changed after the name, so a replicated name would have arrived by now.
    await expectOtherNames(expressway, others, name)
    await named.heal()
    await expectRouted(expressway, primary, { rows: ['EXP-77'] })
    await expectRegistrationsFor(expressway, cluster.nodes, shorter, { rows: ['EXP-33'] })
    const vanished = await registerAndVanish(expressway, peer)
    await expectListObeyed(expressway, primary)
    await expectForgotten(expressway, peer, vanished, { within: `${shorter + 10}s` })

    t.stage('heal')
    await set.heal()
    t.stage('settle')
    await expectFollowing(expressway, primary, { changes: [kept] })
  },
)

/** Expects that the primary's system name did not replicate. */
function expectOtherNames(expressway: Expressway, others: ClusterNode[], name: string): Promise<void> {
  return expressway.bySurface(others, {
    title: node => message('step.setting-on-node', '{setting} on {node}', { setting: ownName, node }),
    check: 'configuration-follows-the-primary',
    expected: `a name other than ${name}`,
    rows: ['EXP-76'],
    within: '1s',
    surfaces: {
      console: [
        'settings',
        async (node, signal) => {
          const [own] = await expressway.console.settings(node, ownName, signal)
          if (!own) throw new Unreadable(`${node} does not show its ${ownName}`)
          return own.value
        },
      ],
    },
    judge: seen => ({ satisfied: seen !== name, observed: seen || 'none' }),
  })
}

/** Expects every peer to refuse an alias on the primary's deny list once that list is enabled. */
async function expectListObeyed(expressway: Expressway, primary: ClusterNode): Promise<void> {
  const { cluster, console, story } = expressway
  const { sip, workload } = cluster.target
  const [mode] = await console.settings(primary, policy, story.signal)
  const others = (await deniedOn(console, primary, story.signal)).filter(
    ({ name }) => !name.startsWith(`${workload?.prefix ?? 'hw'}-`),
  )
  // Do not override an administrator's restriction policy or activate their deny list entries.
  if (!sip || (mode && mode.value !== 'None') || others.length > 0) return
  story.stage('fault')
  const denied = await expressway.change(primary, `denied@${sip.domain}`)
  await using inForce = await cluster.inject(setting(primary, policy, 'DenyList'))
  story.stage('observe')
  await expectDenied(expressway, cluster.nodes, denied, { rows: ['EXP-33'] })
  story.stage('heal')
  await inForce.heal()
  story.stage('observe')
}
