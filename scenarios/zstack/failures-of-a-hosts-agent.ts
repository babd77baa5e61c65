// The agent through which the platform manages a host is killed, then hangs. Business VMs must not depend on it.
import { killProcessWith, pauseProcessWith } from 'haywire/faults'
import { agentRead, byHand, expectGoOn, expectProcess, hostsAgent, vmsOn, zstackScenario } from 'haywire/zstack'

const { argument, names } = hostsAgent

export default zstackScenario(
  'zstack/failures-of-a-hosts-agent',
  {
    title: 'Host agent killed, then hung: business VMs survive the kill, and no other host starts them during the hang',
    checks: ['business-vms-by-their-level'],
    limit: '8min',
    needs: ['root-shell', 'business-vms', agentRead],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()
    const [host] = zstack.othersThan(primary)

    story.stage('steady')
    await zstack.expectHealthy(primary)
    const { neverStop, none } = await vmsOn(zstack, host)

    story.stage('fault')
    await using hands = await cluster.inject(byHand(cluster))
    await expectGoOn(zstack, host, [neverStop, none], async () => {
      await using killed = await cluster.inject(killProcessWith(host, argument, ...names))
      await killed.heal()
    })
    await zstack.expectHostsConnected({ within: timeouts.hosts })

    await using hang = await cluster.inject(pauseProcessWith(host, argument, ...names))
    story.stage('observe')
    await zstack.expectHosts({ [host.name]: { status: 'Disconnected' } }, { within: timeouts.hosts })
    // Wait long enough for the platform to start them elsewhere. The hosts' flight recorders would show that.
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })

    story.stage('heal')
    await hang.heal()
    story.stage('settle')
    await zstack.expectHostsConnected({ within: timeouts.hosts })
    // An agent that resumes after its timeout may stop the VMs first.
    await expectProcess(zstack, neverStop)
    await hands.heal()
  },
)
