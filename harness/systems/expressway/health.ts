// The health check: every peer is connected to all others and has no cluster alarm, according to every console and the
// web UI of one peer.
import type { Cluster } from '../../cluster.ts'
import type { PollResult } from '../../time/eventually.ts'
import type { ExpresswayConsole } from './access/console.ts'
import type { PeerPages } from './access/pages.ts'
import { troubleIn } from './peers.ts'
import { recorded, sampleConsole, type ConsoleSample } from './probes/console.ts'
import { samplePage, type PageSample } from './probes/page.ts'
import { primaryOf } from './access/settings.ts'
import type { ExpresswayTarget } from './target.ts'
import { attemptToRead, ifChecked, requireReadable, Unreadable } from '../../unreadable.ts'

/**
 * Checks the cluster's health once. The value is the name of the configuration primary. Rejects with `Unreadable` if
 * nothing is wrong but something cannot be read.
 */
export async function health(
  { nodes, target }: Pick<Cluster<ExpresswayTarget>, 'nodes' | 'target'>,
  console: ExpresswayConsole,
  pagesOf: (node: string) => PeerPages,
  signal: AbortSignal,
): Promise<PollResult<string | undefined>> {
  // Standalone machines have no peers, and a clustered peer need not list itself.
  const expected = target.alone ? 0 : nodes.length - 1
  const complaint = (who: string, node: string, sample: ConsoleSample): string | undefined => {
    const { unread, ...seen } = recorded(sample)
    const trouble = troubleIn(seen)
    if (trouble !== undefined) return `${who}: ${trouble}`
    const known = Object.keys(seen.peers).filter(peer => peer !== node).length
    if (known >= expected || unread?.includes('peers')) return undefined
    return `${who} knows ${known} other peers; the target has ${expected}`
  }
  const consoles = await Promise.all(
    nodes.map(async ({ name }) => ({ name, sample: await sampleConsole(console, name, target, signal) })),
  )
  const [problem] = consoles.flatMap(({ name, sample }) => complaint(`the console of ${name}`, name, sample) ?? [])
  if (problem !== undefined) return { value: undefined, satisfied: false, observed: problem }
  requireReadable(consoles)
  // What the target file leaves out on the consoles, every peer's page must show instead.
  const leftOut = consoles.flatMap(({ sample }) => recorded(sample).unread ?? [])
  // Otherwise one page is enough. Each costs a second of CPU, and the probes read all of them anyway.
  const visited = leftOut.length > 0 ? nodes : nodes.slice(0, pagesAreRead(target) ? 1 : 0)
  for (const { name } of visited) {
    const sample = await samplePage(pagesOf(name), name, target, signal)
    const who = `the page of ${name}`
    const observed = complaint(who, name, sample) ?? databaseComplaint(who, sample)
    if (observed !== undefined) return { value: undefined, satisfied: false, observed }
    requireReadable(sample)
    const unseen = leftOut.find(part => ifChecked(() => sample[part]) === undefined)
    if (unseen)
      throw new Unreadable(`the health check needs the ${unseen}, but \`notChecked\` lists both console and web UI`)
  }
  if (target.alone) return { value: undefined, satisfied: true, observed: 'no machine has an alarm' }
  const primary = await primaryOf(console, target, signal)
  return {
    value: primary,
    satisfied: true,
    observed: `all peers are connected and have no alarms, ${primary} is primary`,
  }
}

function databaseComplaint(who: string, sample: PageSample): string | undefined {
  return attemptToRead(() => sample.database) ? undefined : `${who} does not show the cluster database as active`
}

/** For a real cluster, this is known only after its consoles have reported it healthy. */
function pagesAreRead({ twin, unwatched }: ExpresswayTarget): boolean {
  return twin || (unwatched !== undefined && ['clustering-page', 'alarms-by-page'].every(name => !(name in unwatched)))
}
