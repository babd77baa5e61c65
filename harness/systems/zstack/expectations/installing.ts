// Scenario steps that install the HA suite, uninstall it, and replace a node with a newly installed machine.
import { AccessError } from '../../../access.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { longTimeouts } from '../../../access/http/exchange.ts'
import { message } from '../../../message.ts'
import type { ClusterConfiguration } from '../access/cluster-configuration.ts'
import type { Zstack } from './expectations.ts'
import { hostAt, hostsIn } from '../access/hosts.ts'
import { parseInstall, parseUninstall } from '../parse/install.ts'
import { versionOn } from '../access/version.ts'
import { expectDone, installer } from './zsha.ts'

/**
 * Installs the HA suite from one node onto all nodes, and expects that to succeed. `file` names a file on that
 * node that already holds the configuration. `by: 'zsha'` uses the installed program instead of the installer.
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
  await expectDone(zstack, from, file === undefined ? command : () => `${command()} ${file}`, {
    called,
    parse: parseInstall,
    promised: { nodes },
    ...(file === undefined ? { file: configuration } : {}),
    rows,
  })
}

/**
 * Expects the management VM to serve after an installation, in a healthy cluster. Returns its node according to `by`.
 * Any node may run it: an installation restarts Consul on all nodes, which then compete for the VM again.
 */
export async function expectRunsAgain(
  zstack: Zstack,
  by: ClusterNode,
  { rows }: { rows: string[] },
): Promise<ClusterNode> {
  await zstack.expectAcknowledged(
    message('step.zones-acknowledged-after-installation', 'the VM accepts new zones after the installation'),
    { check: 'no-data-loss', rows },
  )
  await zstack.expectRuns({ by, rows })
  // That step does not know the node if its check is disabled.
  const primary = await zstack.primary([by])
  await zstack.expectHealthy(primary, { within: zstack.timeouts.rejoined, rows })
  return primary
}

/** Expects the same version on all nodes. On a twin, whose installer prints its version, expects that version. */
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
  await story.expect(message('step.version-of-ha-suite-by-zsha', "the HA suite's version in zsha -v on each node"), {
    check: 'console-as-documented',
    expected: `the same on all nodes${twin ? ' and in the installer' : ''}`,
    rows,
    async look(signal) {
      const found = await Promise.all(
        asked.map(async ({ node, program }) => {
          const { version } = await versionOn({ access: cluster.access, node: node.name, signal }, program)
          return { who: `${program} on ${node}`, version }
        }),
      )
      return {
        value: found,
        satisfied: new Set(found.map(({ version }) => version)).size === 1,
        observed: found.map(({ who, version }) => `${version} from ${who}`).join(', '),
      }
    },
  })
}

/** Removes the HA suite from all nodes with `zsha uninstall`. */
export async function uninstall(zstack: Zstack, from: ClusterNode, { rows }: { rows: string[] }): Promise<void> {
  await expectDone(zstack, from, 'zsha uninstall --yes-i-really-really-mean-it', {
    parse: said => ({ everywhere: parseUninstall(said).nodes.length === zstack.cluster.nodes.length }),
    promised: { everywhere: true },
    rows,
  })
}

/** Replaces a node with a newly installed machine that has the same addresses but no HA suite. */
export async function replace(zstack: Zstack, node: ClusterNode, rows: string[]): Promise<void> {
  await zstack.story.requireKnownState()
  await zstack.story.expect(
    message('step.newly-installed-machine-in-place', 'replace {node} with a newly installed machine', { node }),
    {
      check: 'console-as-documented',
      expected: 'the machine is reinstalled',
      rows,
      acts: true,
      look: async signal => {
        const power = zstack.cluster.access.power(node.name)
        if (!power.reinstall) throw new Error(`the power control of ${node} cannot reinstall it`)
        await power.reinstall(signal)
        return { value: true, satisfied: true, observed: 'reinstalled' }
      },
    },
  )
  await expectNoSuite(zstack, node, rows)
}

/** Prints what remains of the suite. The unit names come from the manual's `Stop Service consul&z`. */
const left = `command -v pgrep >/dev/null || exit 127
command -v zsha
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
        if (code !== 0)
          throw new AccessError(
            'broken',
            `cannot list the processes on ${node}: exit code ${code}. Is pgrep installed?`,
          )
        const found = stdout.trim().replaceAll('\n', ', ')
        return { value: found, satisfied: found === '', observed: found || 'none of them' }
      },
    },
  )
}

/** Asks the platform to reconnect the node's host (重连), and expects that to succeed. */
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
