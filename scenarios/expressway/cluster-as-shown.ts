// Reads a healthy cluster's status from the web UI, the REST API and the console. Changes nothing.
import { message, scenario } from 'haywire'
import {
  expectAddressing,
  expectClusteringPage,
  expectPeersAlike,
  expectPeersByRest,
  expectSameFields,
  expectStars,
} from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Healthy cluster: every peer lists up to six peers, each with its certificate and state',
    needs: ['second-peer'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'console-as-documented', 'configuration-follows-the-primary'],
    covers: [
      'EXP-02',
      'EXP-11',
      'EXP-13',
      'EXP-16',
      'EXP-21',
      'EXP-26',
      'EXP-29',
      'EXP-47',
      'EXP-70',
      'EXP-75',
      'EXP-78',
      'EXP-82',
      'EXP-84',
      'EXP-85',
    ],
    timeout: '10min',
  },
  async t => {
    const { expressway, cluster, story } = t
    const { console } = expressway
    const primary = await expressway.primary()

    t.stage('steady')
    for (const node of cluster.nodes) {
      await expectClusteringPage(expressway, node)
      await expectPeersByRest(expressway, node)
    }
    await expectSameFields(expressway, cluster.nodes)
    await expectStars(expressway, primary, { rows: ['EXP-75'] })
    await story.expect(
      message('step.commands-in-upper-and-lower-case', 'console commands on {node} are case-insensitive', {
        node: primary,
      }),
      {
        check: 'console-as-documented',
        expected: 'the same output in upper, lower and mixed case',
        rows: ['EXP-70'],
        look: async signal => {
          const names = ['xConfiguration Alternates', 'XCONFIGURATION ALTERNATES', 'xconfiguration alternates']
          const answers = await Promise.all(names.map(name => console.enter(primary, name, signal)))
          // A banner or a time may differ between two answers.
          const settings = answers.map(
            answer =>
              answer
                .match(/^\s*\*c .*/gim)
                ?.join('\n')
                .trim() ?? answer.trim(),
          )
          const satisfied = new Set(settings).size === 1 && settings[0] !== ''
          return { value: answers, satisfied, observed: satisfied ? 'the same output' : answers.join('\n') }
        },
      },
    )
    await expectPeersAlike(expressway, primary)
    await expectAddressing(expressway)
  },
)
