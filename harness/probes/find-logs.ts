// Looks for the logs that a target names. The journal of a unit that does not exist is empty, and so has no errors.
import { quote, type Access } from '../access.ts'
import type { ProductLog } from '../logs.ts'
import { shellOn } from '../own-commands.ts'
import { dataNodesOf, hasRootShell, hasShell } from '../target/target.ts'
import { collectorLogs } from './collector-logs.ts'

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
}

/** Undefined if there is nothing to look for, as with containers that only log to their output. */
export async function findLogs(access: Access, log: ProductLog, signal: AbortSignal): Promise<FoundLogs | undefined> {
  const { units, files, optional } = log
  const machines = access.target.nodes.filter(
    node => hasShell(node) && !node.container && !node.pod && !log.ofNodes?.[node.name],
  )
  const optionalFiles = optional?.includes('files') ? files : []
  const sought = [...units, ...optionalFiles]
  if (machines.length === 0 && optionalFiles.length > 0) return findInContainers(access, log, signal)
  if (!optional || machines.length === 0 || sought.length === 0) return undefined
  const script = [...units.map(unitSearch), ...optionalFiles.map(fileSearch)]
    .map((search, index) => `{ ${search}; } 2>/dev/null | sed 's/^/${index} /'`)
    .join('\n')
  const answers = await Promise.all(
    machines.map(async ({ name: node }) => {
      const { stdout } = await shellOn(access, node).run(script, { signal })
      const found = [...stdout.matchAll(/^(\d+) (.+)$/gm)].map(([, at, name = '']) => ({ index: Number(at), name }))
      return { node, found }
    }),
  )
  const byNode = (isKept: (index: number) => boolean): Map<string, string[]> =>
    new Map(
      answers.map(({ node, found }) => [node, [...new Set(found.flatMap(one => (isKept(one.index) ? one.name : [])))]]),
    )
  const known = new Set(answers.flatMap(({ found }) => found.map(({ index }) => index)))
  const withData = dataNodesOf(machines).map(({ name }) => name)
  // A file that is not optional may appear during the scenario, and counts as unreadable otherwise.
  const hasOwnFiles = files.length > optionalFiles.length
  const nodesWithout = withData.filter(
    name => !hasOwnFiles && answers.some(one => one.node === name && one.found.length === 0),
  )
  return {
    units: byNode(index => index < units.length),
    files: byNode(index => index >= units.length),
    unknownUnits: optional.includes('units') ? [] : units.filter((_, index) => !known.has(index)),
    nodesWithout,
    ...(nodesWithout.length === withData.length && {
      whyNone: `no node has ${sought.join(' or ')}; name the unit or file in \`onNodes.logs\``,
    }),
  }
}

async function findInContainers(access: Access, log: ProductLog, signal: AbortSignal): Promise<FoundLogs | undefined> {
  const nodes = dataNodesOf(access.target.nodes).filter(node => hasRootShell(node) && !log.ofNodes?.[node.name])
  const answers = await Promise.all(
    nodes.map(async ({ name }) => ({ name, ...(await collectorLogs(access.root(name), signal)) })),
  )
  const files = new Map(answers.flatMap(({ name, patterns }) => (patterns.length > 0 ? [[name, patterns]] : [])))
  const nodesWithout = answers.flatMap(({ name, isHidden }) => (isHidden ? name : []))
  if (files.size + nodesWithout.length === 0) return undefined
  return {
    units: new Map(),
    files,
    unknownUnits: [],
    nodesWithout,
    ...(nodesWithout.length === nodes.length && {
      whyNone: "the files of PostgreSQL's logging collector were not found; name them in `onNodes.logs`",
    }),
  }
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
