// A healthy Expressway cluster: every peer is in touch with all others and has no alarm of the cluster's, by the consoles
// of all and the pages of one.
import type { Cluster } from '../../cluster.ts'
import type { PollResult } from '../../time/eventually.ts'
import type { ExpresswayConsole } from './console.ts'
import type { PeerPages } from './pages.ts'
import { troubleIn } from './peers.ts'
import { sampleConsole, type ConsoleSample } from './probes/console.ts'
import { samplePage } from './probes/page.ts'
import { primaryOf } from './settings.ts'
import type { ExpresswayTarget } from './target.ts'

/** Its value is the configuration primary's name. */
export async function health(
  { nodes, target }: Pick<Cluster<ExpresswayTarget>, 'nodes' | 'target'>,
  console: ExpresswayConsole,
  pagesOf: (node: string) => PeerPages,
  signal: AbortSignal,
): Promise<PollResult<string | undefined>> {
  // Machines that are not clustered yet know nobody; others need not list themselves.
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
    return own ?? (database ? undefined : `the page of ${node} does not call the cluster database active`)
  }
  // One page tells of all peers. A browser needs a second of the processor for each, and the probes look at all of them.
  const [first] = nodes
  const unwell =
    consoles.find(why => why !== undefined) ??
    (first && pagesAreRead(target) ? await complaintOfPage(first.name) : undefined)
  if (unwell !== undefined) return { value: undefined, satisfied: false, observed: unwell }
  if (target.alone) return { value: undefined, satisfied: true, observed: 'all machines are without alarms' }
  const primary = await primaryOf(console, target, signal)
  return {
    value: primary,
    satisfied: true,
    observed: `all peers are in touch and without alarms, ${primary} is primary`,
  }
}

/** Whether those of a real cluster are, is found out once its consoles call it healthy. */
function pagesAreRead({ twin, unwatched }: ExpresswayTarget): boolean {
  return twin || (unwatched !== undefined && ['clustering-page', 'alarms-by-page'].every(name => !(name in unwatched)))
}
