// Decides when a generic cluster has formed: every endpoint answers, and the health check passes on all nodes.
import type { Access, Shell } from '../../harness/access.ts'
import { closedEndpoints, health } from '../../harness/systems/generic/health.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { accessTo } from '../../harness/systems/index.ts'
import type { Forming, Lab, Progress } from '../twin.ts'
import { withSources } from '../../harness/sources/with-sources.ts'

/** How often to check for failed systemd units while an endpoint is down. */
const pollEveryMs = 10_000

export function forming(lab: Lab, target: GenericTarget, limitMs: number): Forming {
  let failed = ''
  let polledAt = performance.now()
  return {
    expected: 'a primary, a passing health check on every node, and an answer at every endpoint',
    limitMs,
    async inspect(): Promise<Progress> {
      const [closed] = await closedEndpoints(target)
      // Skip the health check for now, as booting nodes have no CPU time to spare.
      if (closed !== undefined) {
        if (performance.now() - polledAt > pollEveryMs) {
          failed = await failedUnits(lab, target)
          polledAt = performance.now()
        }
        return { state: 'forming', seen: `${closed}${failed}` }
      }
      // Only SSH keeps the values of `onNodes.env` off a command line.
      const access = target.onNodes.env ? (accessTo(target) as Access<GenericTarget>) : fromInside(lab, target)
      try {
        const { satisfied, observed } = await health(access, lab.signal)
        return { state: satisfied ? 'formed' : 'serves', seen: observed }
      } catch (error) {
        return { state: 'serves', seen: (error as Error).message }
      } finally {
        await access.close()
      }
    },
  }
}

/** Runs the health check's commands through the lab. They fail until sshd is up, which the run will need. */
function fromInside(lab: Lab, target: GenericTarget): Access<GenericTarget> {
  const root = (node: string): Pick<Shell, 'run'> => ({
    async run(command) {
      const { code, output } = await lab.execute(node, ['sh', '-c', `systemctl -q is-active ssh || exit\n${command}`])
      return { code, stdout: output, stderr: '', tookMs: 0 }
    },
  })
  return withSources({ target, root, close: () => Promise.resolve() } as Access<GenericTarget>) as Access<GenericTarget>
}

/** The systemd units that failed, each with its last log lines. */
async function failedUnits(lab: Lab, { nodes }: GenericTarget): Promise<string> {
  const sample = `systemctl --failed --plain --no-legend | while read -r unit _; do
  echo "$unit has failed:"; journalctl -q -o cat -n 5 -u "$unit"; done`
  const said = await Promise.all(
    nodes.map(async ({ name }) => ({ name, text: (await lab.execute(name, ['sh', '-c', sample])).output.trim() })),
  )
  return said.flatMap(({ name, text }) => (text === '' ? [] : `\n${name}: ${text}`)).join('')
}
