// Looks for the logs that a target names. The journal of a unit that does not exist is empty, and so has no errors.
import { quote, type Access, type Shell } from '../access.ts'
import type { ProductLog } from '../logs.ts'
import { shellOn } from '../own-commands.ts'
import { dataNodesOf, hasRootShell, hasShell } from '../target/target.ts'
import { collectorLogs } from './collector-logs.ts'
import { shortly } from './sampling.ts'

export interface FoundLogs {
  /** by node: the full names of its units, and the optional files that it has */
  units: Map<string, string[]>
  files: Map<string, string[]>
  /** the units that are not optional, and that no node has */
  unknownUnits: string[]
  /** the nodes with data that have no log at all */
  nodesWithout: string[]
  /** set if that is true of all of them */
  whyNone?: string
  /** the witnesses and proxies that have no log at all */
  othersWithout: string[]
  /** by node: the logs that cannot be checked, although its other logs can */
  notFound: Map<string, string[]>
  /** by node: why the search failed there */
  unsearched: Map<string, string>
}

/** Undefined if there is nothing to look for, as with containers that only log to their output. */
export async function findLogs(access: Access, log: ProductLog, signal: AbortSignal): Promise<FoundLogs | undefined> {
  const { units, files, optional, ofNodes = {} } = log
  if (!optional) return undefined
  const all = access.target.nodes.filter(node => hasShell(node) && !node.container && !node.pod)
  const optionalFiles = optional.includes('files') ? files : []
  if (all.length === 0) return optionalFiles.length > 0 ? findInContainers(access, log, signal) : undefined
  const { answers, unsearched } = await onEach(all, signal, node => {
    const searches = ofNodes[node]?.units.map(unitSearch) ?? [
      ...units.map(unitSearch),
      ...optionalFiles.map(fileSearch),
    ]
    return search(shellOn(access, node), searches, signal)
  })
  const usual = [...answers].filter(([node]) => !ofNodes[node])
  const byNode = (from: number, to?: number): Map<string, string[]> =>
    new Map(usual.map(([node, found]) => [node, [...new Set(found.slice(from, to).flat())]]))
  // A file that is not optional may appear during the scenario, and counts as unreadable otherwise.
  const hasOwnFiles = files.length > optionalFiles.length
  const lacking = usual.flatMap(([node, found]) => (!hasOwnFiles && found.flat().length === 0 ? node : []))
  const withData = dataNodesOf(all).flatMap(({ name }) => (ofNodes[name] ? [] : name))
  const nodesWithout = withData.filter(name => lacking.includes(name))
  const namesNone = all.filter(({ name }) => ofNodes[name]?.units.length === 0 && ofNodes[name].files.length === 0)
  const isUnknown = (index: number): boolean => usual.length > 0 && usual.every(([, found]) => !found[index]?.length)
  const sought = [...units, ...optionalFiles].join(' or ') || 'a log'
  return {
    units: byNode(0, units.length),
    files: byNode(units.length),
    unknownUnits: optional.includes('units') || unsearched.size > 0 ? [] : units.filter((_, at) => isUnknown(at)),
    nodesWithout,
    ...(withData.length > 0 &&
      nodesWithout.length === withData.length && {
        whyNone: `no node has ${sought}; name the unit or file in \`onNodes.logs\``,
      }),
    othersWithout: [...lacking.filter(name => !withData.includes(name)), ...namesNone.map(({ name }) => name)],
    notFound: new Map(
      [...answers].map(([node, found]) => [node, ofNodes[node]?.units.filter((_, at) => !found[at]?.length) ?? []]),
    ),
    unsearched,
  }
}

async function findInContainers(access: Access, log: ProductLog, signal: AbortSignal): Promise<FoundLogs | undefined> {
  const nodes = dataNodesOf(access.target.nodes).filter(node => hasRootShell(node) && !log.ofNodes?.[node.name])
  const { answers, unsearched } = await onEach(nodes, signal, node => collectorLogs(access.root(node), signal))
  const files = new Map([...answers].flatMap(([node, { patterns }]) => (patterns.length > 0 ? [[node, patterns]] : [])))
  const notFound = new Map([...answers].flatMap(([node, { isHidden }]) => (isHidden ? [[node, [collector]]] : [])))
  if (files.size + notFound.size + unsearched.size === 0) return undefined
  return { units: new Map(), files, unknownUnits: [], nodesWithout: [], othersWithout: [], notFound, unsearched }
}

const collector = "the log of PostgreSQL's logging collector"

/** A search that fails on one node does not keep the logs of the others from being read. */
async function onEach<Answer>(
  nodes: readonly { name: string }[],
  signal: AbortSignal,
  ask: (node: string) => Promise<Answer>,
): Promise<{ answers: Map<string, Answer>; unsearched: Map<string, string> }> {
  const results = await Promise.allSettled(nodes.map(async ({ name }) => ask(name)))
  signal.throwIfAborted()
  const [answers, unsearched] = [new Map<string, Answer>(), new Map<string, string>()]
  for (const [index, result] of results.entries()) {
    const node = nodes[index]?.name ?? ''
    if (result.status === 'fulfilled') answers.set(node, result.value)
    else unsearched.set(node, shortly(result.reason))
  }
  return { answers, unsearched }
}

/** The lines that each of these scripts prints. */
async function search(shell: Shell, searches: string[], signal: AbortSignal): Promise<string[][]> {
  if (searches.length === 0) return []
  const script = searches.map((one, index) => `{ ${one}; } 2>/dev/null | sed 's/^/${index} /'`).join('\n')
  const lines = [...(await shell.run(script, { signal })).stdout.matchAll(/^(\d+) (.+)$/gm)]
  return searches.map((_, index) => lines.flatMap(([, at, name = '']) => (Number(at) === index ? name : [])))
}

/** systemd resolves aliases and patterns. A transient unit that has ended is only in the journal. */
function unitSearch(unit: string): string {
  return `for id in $(systemctl show -p Id -- ${quote(unit)} | sed 's/^Id=//'); do
  systemctl show -p LoadState -- "$id" | grep -qx LoadState=loaded && printf '%s\\n' "$id"
done
journalctl -q -n 1 -o json ${quote(`_SYSTEMD_UNIT=${unit}`)} | grep -q '^{' && printf '%s\\n' ${quote(unit)}`
}

/** A script that prints the readable files that match. */
export function fileSearch(pattern: string): string {
  return `for file in ${pattern.split('*').map(quote).join('*')}; do
  [ -f "$file" ] && [ -r "$file" ] && printf '%s\\n' "$file"
done`
}
