// The HA suite is installed on all nodes, removed from them, and a node is replaced by a newly installed machine.
import type { ClusterNode } from '../../cluster.ts'
import { longTimeouts } from '../../access/exchange.ts'
import { message } from '../../message.ts'
import type { ClusterConfiguration } from './cluster-configuration.ts'
import type { Zstack } from './expectations.ts'
import { hostAt, hostsIn } from './hosts.ts'
import { parseInstall, parseUninstall } from './parse/install.ts'
import { parseVersion } from './parse/sayings.ts'
import { expectSaid, installer } from './zsha.ts'

/**
 * From one node onto all; what it prints is what the document shows. `file`: on that node, with that configuration. `by`: the
 * suite's own file, or the `zsha` that is installed.
 */
export async function install(
  zstack: Zstack,
  from: ClusterNode,
  {
    configuration,
    file,
    by,
    rows,
  }: { configuration: ClusterConfiguration; file?: string; by?: 'zsha'; rows: string[] },
): Promise<void> {
  const { command, called } = installer(zstack, { by })
  const nodes = ((configuration.Node ?? []) as string[]).map(entry => entry.replace(/\s.*/, ''))
  await expectSaid(zstack, from, file === undefined ? command : () => `${command()} ${file}`, {
    called,
    parse: parseInstall,
    promised: { nodes },
    ...(file === undefined ? { file: configuration } : {}),
    rows,
  })
}

/** Each node has what was installed last. Only of a twin's suite it is known that it names its own version. */
export async function expectOneVersion(
  { cluster, story }: Zstack,
  from: ClusterNode,
  { rows }: { rows: string[] },
): Promise<void> {
  const { suite, twin } = cluster.target
  const asked = [
    ...cluster.nodes.map(node => ({ node, program: 'zsha' })),
    ...(suite && twin ? [{ node: from, program: suite.file }] : []),
  ]
  await story.expect(
    message('step.version-of-ha-suite-by-zsha', 'the version of the HA suite, by zsha -v on each node'),
    {
      check: 'console-as-documented',
      expected: `the same on all${twin ? ", and the installer's" : ''}`,
      rows,
      async look(signal) {
        const found = await Promise.all(
          asked.map(async ({ node, program }) => {
            const { stdout } = await cluster.access
              .console(node.name)
              .run(`${program} -v`, { signal, timeoutMs: 20_000 })
            return { who: `${program} on ${node}`, version: parseVersion(stdout).version }
          }),
        )
        return {
          value: found,
          satisfied: new Set(found.map(({ version }) => version)).size === 1,
          observed: found.map(({ who, version }) => `${version} by ${who}`).join(', '),
        }
      },
    },
  )
}

/** Removes the HA suite from all nodes with `zsha uninstall`. */
export async function uninstall(zstack: Zstack, from: ClusterNode, { rows }: { rows: string[] }): Promise<void> {
  await expectSaid(zstack, from, 'zsha uninstall --yes-i-really-really-mean-it', {
    parse: said => ({ everywhere: parseUninstall(said).nodes.length === zstack.cluster.nodes.length }),
    promised: { everywhere: true },
    rows,
  })
}

/** A machine with the same addresses, and nothing of the HA suite. */
export async function replace(zstack: Zstack, node: ClusterNode, rows: string[]): Promise<void> {
  await zstack.story.expect(
    message('step.newly-installed-machine-in-place', 'a newly installed machine in the place of {node}', { node }),
    {
      check: 'console-as-documented',
      expected: 'it is made',
      rows,
      acts: true,
      look: async signal => {
        const power = zstack.cluster.access.power(node.name)
        if (!power.reinstall) throw new Error(`nobody can install ${node} anew`)
        await power.reinstall(signal)
        return { value: true, satisfied: true, observed: 'made' }
      },
    },
  )
  await expectNoSuite(zstack, node, rows)
}

/** `Stop Service consul&z`: so the manual's installation calls them. */
const left = `command -v zsha
for unit in consul z; do if systemctl is-active --quiet $unit; then echo "the service $unit"; fi; done
pgrep -l -x consul
pgrep -f '[m]nvm[.]img'
exit 0`

/** Expects that the HA suite is not installed on a node. */
export async function expectNoSuite(
  { cluster, story, timeouts }: Zstack,
  node: ClusterNode,
  rows: string[],
): Promise<void> {
  await story.expect(
    message('step.ha-suite-its-services-and-management', 'the HA suite, its services and the management VM on {node}', {
      node,
    }),
    {
      check: 'console-as-documented',
      expected: 'none of them',
      rows,
      within: timeouts.rejoined,
      every: '500ms',
      look: async signal => {
        const { code, stdout } = await cluster.access.console(node.name).run(left, { signal, timeoutMs: 10_000 })
        const found = stdout.trim().replaceAll('\n', ', ')
        return { value: found, satisfied: code === 0 && found === '', observed: found || 'none of them' }
      },
    },
  )
}

/** The platform connects the node's host anew (重连), and says that it has. */
export async function reconnect(
  { cluster, story, api, timeouts }: Zstack,
  node: ClusterNode,
  rows: string[],
): Promise<void> {
  await story.expect(message('step.platform-reconnects-host', 'the platform reconnects the host {node}', { node }), {
    check: 'gui-as-documented',
    expected: 'it is connected',
    rows,
    acts: true,
    within: timeouts.hosts,
    look: async signal => {
      const hosts = await hostsIn(api, signal)
      const { uuid } = hostAt(cluster.target, hosts, node.name)
      const outcome = await api.change('PUT', `/hosts/${uuid}/actions`, { reconnectHost: {} }, longTimeouts)
      return {
        value: outcome,
        satisfied: outcome.state === 'done',
        observed: outcome.state === 'done' ? 'connected' : outcome.why,
      }
    },
  })
}
