// How one sees that any cluster has formed: every door answers, and its nodes find nothing missing.
import type { Access, Shell } from '../../harness/access.ts'
import { closedEndpoints, health } from '../../harness/systems/described/health.ts'
import type { DescribedTarget } from '../../harness/systems/described/target.ts'
import type { Forming, Lab, Progress } from '../twin.ts'

/** Between two looks at what has failed while doors are closed, in ms. */
const pollEveryMs = 10_000

export function forming(lab: Lab, target: DescribedTarget): Forming {
  const access = fromInside(lab, target)
  let failed = ''
  let polledAt = performance.now()
  return {
    expected: 'a node that holds the service, none that finds anything missing, and an answer at every door',
    limitMs: 240_000,
    async inspect(): Promise<Progress> {
      const [closed] = await closedEndpoints(target)
      // Nodes that boot have no processor time to spare for questions.
      if (closed !== undefined) {
        if (performance.now() - polledAt > pollEveryMs) {
          failed = await failedUnits(lab, target)
          polledAt = performance.now()
        }
        return { state: 'forming', seen: `${closed}${failed}` }
      }
      try {
        const { satisfied, observed } = await health(access, lab.signal)
        return { state: satisfied ? 'formed' : 'serves', seen: observed }
      } catch (error) {
        return { state: 'serves', seen: (error as Error).message }
      }
    },
  }
}

/** As far as the nodes are asked; each has to let in by SSH, too, before it is asked by that. */
function fromInside(lab: Lab, target: DescribedTarget): Access<DescribedTarget> {
  const root = (node: string): Pick<Shell, 'run'> => ({
    async run(command) {
      const { code, output } = await lab.execute(node, ['sh', '-c', `systemctl -q is-active ssh || exit\n${command}`])
      return { code, stdout: output, stderr: '', tookMs: 0 }
    },
  })
  return { target, root } as Access<DescribedTarget>
}

/** What systemd could not start, with the last that it logged. */
async function failedUnits(lab: Lab, { nodes }: DescribedTarget): Promise<string> {
  const sample = `systemctl --failed --plain --no-legend | while read -r unit _; do
  echo "$unit has failed:"; journalctl -q -o cat -n 5 -u "$unit"; done`
  const said = await Promise.all(
    nodes.map(async ({ name }) => ({ name, text: (await lab.execute(name, ['sh', '-c', sample])).output.trim() })),
  )
  return said.flatMap(({ name, text }) => (text === '' ? [] : `\n${name}: ${text}`)).join('')
}
