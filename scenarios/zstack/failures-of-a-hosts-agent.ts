// The agent through which the platform manages a host is killed, then hangs. Business VMs must not depend on it.
import { scenario } from 'haywire'
import { killProcessWith, pauseProcessWith } from 'haywire/faults'
import { agentRead, savePlatformState, expectGoOn, expectProcess, hostsAgent, vmsOn } from 'haywire/zstack'

const { argument, names } = hostsAgent

export default scenario(
  {
    system: 'zstack',
    title: 'Host agent killed, then hung: business VMs survive the kill, and no other host starts them during the hang',
    needs: ['root-shell', 'business-vms', agentRead],
    disruption: { failure: 'degraded', affects: 'standby', primary: 'may-move' },
    checks: ['business-vms-by-their-level', 'no-read-outage'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [host] = zstack.othersThan(primary)

    t.stage('steady')
    await zstack.expectHealthy(primary)
    const { neverStop, none } = await vmsOn(zstack, host)

    t.stage('fault')
    await using hands = await cluster.inject(savePlatformState(cluster))
    await expectGoOn(zstack, host, [neverStop, none], async () => {
      await using killed = await cluster.inject(killProcessWith(host, argument, ...names))
      await killed.heal()
    })
    await zstack.expectHostsConnected({ within: timeouts.hosts })

    await using hang = await cluster.inject(pauseProcessWith(host, argument, ...names))
    t.stage('observe')
    await zstack.expectHosts({ [host.name]: { status: 'Disconnected' } }, { within: timeouts.hosts })
    // Wait long enough for the platform to start them elsewhere. The hosts' flight recorders would show that.
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })

    t.stage('heal')
    await hang.heal()
    t.stage('settle')
    await zstack.expectHostsConnected({ within: timeouts.hosts })
    // An agent that resumes after its timeout may stop the VMs first.
    await expectProcess(zstack, neverStop)
    await hands.heal()
  },
)
