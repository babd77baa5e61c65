// The health check: every peer is connected to all others and has no cluster alarm, according to every console and the
// web UI of one peer.
import type { Cluster } from '../../cluster.ts'
import type { PollResult } from '../../time/eventually.ts'
import type { ExpresswayConsole } from './access/console.ts'
import type { PeerPages } from './access/pages.ts'
import { troubleIn } from './peers.ts'
import { sampleConsole, type ConsoleSample } from './probes/console.ts'
import { samplePage } from './probes/page.ts'
import { primaryOf } from './access/settings.ts'
import type { ExpresswayTarget } from './target.ts'

/** Checks the cluster's health once. The value is the name of the configuration primary. */
export async function health(
  { nodes, target }: Pick<Cluster<ExpresswayTarget>, 'nodes' | 'target'>,
  console: ExpresswayConsole,
  pagesOf: (node: string) => PeerPages,
  signal: AbortSignal,
): Promise<PollResult<string | undefined>> {
  // Standalone machines have no peers, and a clustered peer need not list itself.
  const expected = target.alone ? 0 : nodes.length - 1
  const complaint = (who: string, node: string, sample: ConsoleSample): string | undefined => {
    const trouble = troubleIn(sample)
    if (trouble !== undefined) return `${who}: ${trouble}`
    const known = Object.keys(sample.peers).filter(peer => peer !== node).length
    return known < expected ? `${who} knows ${known} other peers; the target has ${expected}` : undefined
  }
  const consoles = await Promise.all(
    nodes.map(async ({ name }) =>
      complaint(`the console of ${name}`, name, await sampleConsole(console, name, target, signal)),
    ),
  )
  const complaintOfPage = async (node: string): Promise<string | undefined> => {
    const { database, ...sample } = await samplePage(pagesOf(node), node, target, signal)
    const own = complaint(`the page of ${node}`, node, sample)
    return own ?? (database ? undefined : `the page of ${node} does not show the cluster database as active`)
  }
  // One page shows all peers. Each page costs a second of CPU, and the probes read all of them anyway.
  const [first] = nodes
  const problem =
    consoles.find(why => why !== undefined) ??
    (first && pagesAreRead(target) ? await complaintOfPage(first.name) : undefined)
  if (problem !== undefined) return { value: undefined, satisfied: false, observed: problem }
  if (target.alone) return { value: undefined, satisfied: true, observed: 'no machine has an alarm' }
  const primary = await primaryOf(console, target, signal)
  return {
    value: primary,
    satisfied: true,
    observed: `all peers are connected and have no alarms, ${primary} is primary`,
  }
}

/** For a real cluster, this is known only after its consoles have reported it healthy. */
function pagesAreRead({ twin, unwatched }: ExpresswayTarget): boolean {
  return twin || (unwatched !== undefined && ['clustering-page', 'alarms-by-page'].every(name => !(name in unwatched)))
}
