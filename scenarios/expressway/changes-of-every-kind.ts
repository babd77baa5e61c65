// Peers share lists and single settings. What is removed or set on the primary is so everywhere and takes effect there, and
// what another peer removes comes back. What a peer has of its own stays its own.
import { message, type ClusterNode } from 'haywire'
import {
  administeredScenario,
  deniedOn,
  expectDenied,
  expectFollowing,
  expectForgotten,
  expectRegistrationsFor,
  expectRouted,
  expectSetting,
  registerAndVanish,
  setting,
  type Expressway,
} from 'haywire/expressway'

/** For how many seconds an endpoint may be registered that asks for more. */
const refresh = 'SIP Registration Standard Refresh Maximum'
const policy = 'Registration RestrictionPolicy Mode'
/** By default it is 60. */
const shorter = 50
/** Pages have a dagger beside it. */
const ownName = 'SystemUnit Name'

export default administeredScenario(
  'expressway/changes-of-every-kind',
  {
    title: 'What is removed or set on the primary is so on every peer, and what another peer removes comes back',
    covers: ['EXP-32', 'EXP-33', 'EXP-58', 'EXP-76', 'EXP-77'],
    limit: '30min',
    needs: ['second-peer'],
    uses: ['sip'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, others, peer } = await expressway.roles()

    story.stage('steady')
    const removed = await expressway.change(primary, 'removed-on-the-primary')
    const kept = await expressway.change(primary, 'removed-on-a-subordinate')
    await expressway.expectToHave(others, [removed, kept], { rows: ['EXP-33'] })

    story.stage('fault')
    await expressway.withdraw(primary, removed)
    await expressway.withdraw(peer, kept)
    const name = `${primary.name}-renamed`
    await using named = await cluster.inject(setting(primary, ownName, name))
    await using set = await cluster.inject(setting(primary, refresh, String(shorter)))
    story.stage('observe')
    await expressway.expectToLack(cluster.nodes, removed, { rows: ['EXP-33'] })
    await expressway.expectToHave(cluster.nodes, kept, { rows: ['EXP-32'] })
    await expectSetting(expressway, others, refresh, String(shorter), { rows: ['EXP-33'] })
    // That was set later, and has been copied.
    await expectOtherNames(expressway, others, name)
    await named.heal()
    await expectRouted(expressway, primary, { rows: ['EXP-77'] })
    await expectRegistrationsFor(expressway, cluster.nodes, shorter, { rows: ['EXP-33'] })
    const vanished = await registerAndVanish(expressway, peer)
    await expectListObeyed(expressway, primary)
    await expectForgotten(expressway, peer, vanished, { within: `${shorter + 10}s` })

    story.stage('heal')
    await set.heal()
    story.stage('settle')
    await expectFollowing(expressway, primary, { changes: [kept] })
  },
)

/** What is marked with a dagger goes to no other peer. */
function expectOtherNames(expressway: Expressway, others: ClusterNode[], name: string): Promise<void> {
  return expressway.bySurface(others, {
    title: node => message('step.setting-on-node', '{setting} on {node}', { setting: ownName, node }),
    check: 'configuration-follows-the-primary',
    expected: `another one than ${name}`,
    rows: ['EXP-76'],
    within: '1s',
    surfaces: {
      console: [
        'settings',
        async (node, signal) => {
          const [own] = await expressway.console.settings(node, ownName, signal)
          if (!own) throw new Error(`${node} does not show its ${ownName}`)
          return own.value
        },
      ],
    },
    judge: seen => ({ satisfied: seen !== name, observed: seen || 'none' }),
  })
}

/** Who is on the primary's list may register with no peer, as soon as that list is in force. */
async function expectListObeyed(expressway: Expressway, primary: ClusterNode): Promise<void> {
  const { cluster, console, story } = expressway
  const { sip, workload } = cluster.target
  const [mode] = await console.settings(primary, policy, story.signal)
  const others = (await deniedOn(console, primary, story.signal)).filter(
    ({ name }) => !name.startsWith(workload?.prefix ?? 'hw'),
  )
  // An administrator's own list, or the lack of one, has its reasons.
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
