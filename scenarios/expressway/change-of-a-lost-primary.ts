// The primary is powered off and another peer is made primary. The old primary returns still configured as primary, and
// must overwrite nothing until it is reconfigured.
import { message, scenario } from 'haywire'
import {
  expectFollowing,
  expectPrimary,
  expectToServe,
  lostPeerAlarms,
  makePrimary,
  primaryAlarms,
  restart,
} from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Primary replaced while powered off: it returns with an alarm and overwrites nothing',
    needs: ['second-peer', 'power'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    workload: false,
    exemptions: [
      {
        checks: ['no-read-outage'],
        during: 'scenario',
        why: message(
          'exemption.both-primaries',
          'both the old and the new primary go down, so a pair has no other peer',
        ),
      },
    ],
    covers: ['EXP-32', 'EXP-33', 'EXP-39', 'EXP-40', 'EXP-41', 'EXP-56', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster, story } = t
    const { timeouts } = expressway
    const { primary: former, others } = await expressway.roles()
    const [next = former, ...rest] = others
    const before = await expressway.change(former, 'before')
    await expressway.expectToHave(others, before, { rows: ['EXP-33'] })

    await using loss = await cluster.inject(powerOff(former))
    await expressway.expectAlarms(others, lostPeerAlarms, {
      besides: primaryAlarms,
      rows: ['EXP-56'],
      within: timeouts.alarms,
    })
    // The peer must start from its own copy of the configuration, without waiting for a primary.
    await restart(expressway, next)
    await expressway.expectToHave(next, before, { rows: ['EXP-33'] })
    await expectToServe(expressway, [next])
    const changes = await makePrimary(expressway, next, rest)
    await expectPrimary(expressway, others, next, { rows: ['EXP-39'] })
    const after = await expressway.change(next, 'on-the-new-primary')

    t.stage('heal')
    await loss.heal()
    t.stage('observe')
    await expressway.answers(former)
    await expressway.expectAlarms([former, next], ['20017'], {
      besides: primaryAlarms,
      rows: ['EXP-41'],
      within: timeouts.copy,
    })
    await story.pause(
      message(
        'step.former-primary-has-time-to-overwrite',
        'wait to see whether the former primary overwrites the others',
      ),
      timeouts.copy,
    )
    await expressway.expectToHave(others, after, { rows: ['EXP-39'] })
    const onFormer = await makePrimary(expressway, next, [former])
    await expressway.expectToHave(cluster.nodes, after, { rows: ['EXP-40'] })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-40', 'EXP-58'] })

    t.stage('heal')
    for (const change of [...onFormer, ...changes]) await change.heal()
    t.stage('settle')
    await expectFollowing(expressway, former, { changes: [before, after] })
  },
)
