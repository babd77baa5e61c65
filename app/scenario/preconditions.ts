// Failed preconditions, which are not the cluster's fault: what an earlier run left, and a node that is off.
import { quote } from '../../harness/access.ts'
import { endOfHistory, readHistory } from '../../harness/history/history.ts'
import { recordNodeState, type NodeState } from '../../harness/probes/node-state.ts'
import { limited } from '../../harness/time/deadline.ts'
import { lackingFor } from '../catalogue/capabilities.ts'
import type { Session } from './session.ts'

/** Sessions whose nodes were clean. What is left after that is this run's own, and a check judges it. */
const clean = new WeakSet<Session>()

/** What an earlier run left on the nodes, with the commands that remove it. Undefined if there is nothing. */
export async function earlierLeftovers(session: Session, signal: AbortSignal): Promise<string | undefined> {
  const { context, access, history, system } = session
  const { target, historyPath } = context
  if (clean.has(session) || lackingFor(target, { needs: ['root-shell'] }) !== undefined) return undefined
  const after = endOfHistory(historyPath)
  await recordNodeState({ access, history, target, residue: system.residue, at: 'before', signal })
  const found = readHistory(historyPath, { after }).flatMap(event =>
    event.type === 'sample' && event.probe === 'residue' && event.value !== undefined
      ? [{ node: event.node ?? '', ...(event.value as NodeState) }]
      : [],
  )
  session.nodeAddresses = found.flatMap(({ addresses }) => addresses.map(address => address.replace(/\/\d+$/, '')))
  const why = sayLeftovers(found, target.name)
  if (why === undefined && found.length === target.nodes.length) clean.add(session)
  return why
}

export function sayLeftovers(found: { node: string; ours: string[] }[], target: string): string | undefined {
  const dirty = found.filter(({ ours }) => ours.length > 0).toSorted((a, b) => a.node.localeCompare(b.node))
  if (dirty.length === 0) return undefined
  const undoFirst = (a: string, b: string): number => Number(isUndo(b)) - Number(isUndo(a))
  return [
    `an earlier run of Haywire left ${dirty.map(({ node, ours }) => `${ours.join(', ')} on ${node}`).join('; ')}`,
    `Run \`haywire heal ${quote(target)}\` on the machine that made that run, or remove it by hand:`,
    ...dirty.map(({ node, ours }) => `  as root on ${node}: ${ours.toSorted(undoFirst).map(removal).join('; ')}`),
  ].join('\n')
}

/** Timeout for a power driver's answer, in ms. */
const powerLimitMs = 15_000

/** One sentence for each node whose power driver says that it is off. */
export async function nodesThatAreOff({ context: { target }, access, interrupted }: Session): Promise<string[]> {
  if (!target.power) return []
  using limit = limited(powerLimitMs, interrupted)
  const states = await Promise.allSettled(target.nodes.map(async ({ name }) => access.power(name).status(limit.signal)))
  return target.nodes.flatMap(({ name }, index) => {
    const state = states[index]
    return state?.status === 'fulfilled' && state.value === 'off' ? [`${name} is powered off: switch it on first`] : []
  })
}

function isUndo(item: string): boolean {
  return item.startsWith('/run/') && item.endsWith('.undo')
}

/** An item is a path, an iptables chain, a systemd unit or an nft table, as the survey of a node names them. */
function removal(item: string): string {
  const name = quote(item)
  if (isUndo(item)) return `sh ${name}`
  if (item.startsWith('/')) return `rm -rf ${name}`
  if (item.startsWith('HAYWIRE_')) {
    const unhook = `$x -D ${item.endsWith('_OUT') ? 'OUTPUT' : 'INPUT'} -j ${name}`
    return `for x in iptables ip6tables; do ${unhook}; $x -F ${name}; $x -X ${name}; done`
  }
  if (item.startsWith('haywire-')) return `systemctl stop ${name}; systemctl reset-failed ${name}`
  return `nft delete table ${item.split(' ').map(quote).join(' ')}`
}
