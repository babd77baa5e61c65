// Steps that export, import and verify the cluster configuration.
import type { ClusterNode } from '../../../cluster.ts'
import { say, shows } from '../../../scenario/steps/matching.ts'
import { message } from '../../../message.ts'
import { shownBy, type ClusterConfiguration } from '../access/cluster-configuration.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Zstack } from './expectations.ts'
import { check, expectSaid } from './zsha.ts'

/** Expects every node to show a configuration that contains the expected settings. */
export async function expectConfiguration(
  { cluster, story }: Zstack,
  expected: ClusterConfiguration,
  wait: ExpectOptions,
): Promise<void> {
  await story.expect(
    message(
      'step.configuration-by-zsha-status-conf-on-each-node',
      'the configuration in zsha status-conf on each node',
    ),
    {
      check: 'one-configuration',
      expected: say(expected),
      every: '500ms',
      ...wait,
      look: async signal => {
        const found = await Promise.all(
          cluster.nodes.map(async ({ name }) => [name, await shownBy(cluster.access, name, signal)] as const),
        )
        return shows(Object.fromEntries(found), Object.fromEntries(found.map(([name]) => [name, expected])))
      },
    },
  )
}

/** Runs `zsha import-config` on the node, and expects every node to show the new configuration. */
export async function reimport(
  zstack: Zstack,
  node: ClusterNode,
  configuration: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  await expectSaid(zstack, node, 'zsha import-config', { parse: () => ({}), promised: {}, file: configuration, rows })
  await expectConfiguration(zstack, configuration, { within: zstack.timeouts.shown, rows })
}

/** Expects `zsha export-config` to write a file with the given settings. */
export async function expectExported(
  zstack: Zstack,
  node: ClusterNode,
  promised: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  await expectSaid(zstack, node, 'zsha export-config > /dev/null && cat /tmp/current.config.json', {
    check: 'one-configuration',
    parse: said => JSON.parse(said) as ClusterConfiguration,
    promised,
    rows,
  })
}

/** Returns the cluster's current configuration, or an empty one in a dry run. */
export async function currentConfiguration(
  { cluster, story }: Zstack,
  node: ClusterNode,
): Promise<ClusterConfiguration> {
  return (
    (await story.expect(
      message('step.configuration-by-zsha-status-conf', 'the configuration in zsha status-conf on {node}', { node }),
      {
        check,
        expected: 'a configuration',
        look: async signal => {
          const value = await shownBy(cluster.access, node.name, signal)
          return { value, satisfied: Object.keys(value).length > 0, observed: `${Object.keys(value).length} fields` }
        },
      },
    )) ?? {}
  )
}
