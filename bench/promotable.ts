// Reads Pacemaker's promotion score to tell whether a node can take over. A standby that has booted, or even
// replicates, may not be ready yet.
import { eventually } from '../harness/time/eventually.ts'
import type { Bench } from './bench.ts'

/** Booting, copying the database and rejoining take 15 s on an idle host. */
const within = '2min'

/** Asks the node itself, because its peers consider it online for seconds after a power loss. */
export async function promotable(node: string, { access, signal }: Bench): Promise<void> {
  await eventually(
    `${node} may be promoted`,
    async () => {
      const { stdout, stderr } = await access
        .root(node)
        .run('crm_simulate --live-check --show-scores', { signal, timeoutMs: 10_000 })
      const score = promotionScores(stdout).get(node)
      return {
        value: score,
        satisfied: score !== undefined && score > 0,
        observed: score === undefined ? `no promotion score: ${stderr.trim()}` : `its promotion score is ${score}`,
      }
    },
    { within, every: '200ms', signal },
  )
}

/** By node. */
export function promotionScores(said: string): Map<string, number> {
  return new Map(
    [...said.matchAll(/ promotion score on (\S+): (\S+)$/gm)].map(([, node = '', score = '']) => [
      node,
      Number(score.replace('INFINITY', 'Infinity')),
    ]),
  )
}
