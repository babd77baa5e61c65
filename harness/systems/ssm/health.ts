// The health check of an SSM cluster: the consoles, the page and the VIP agree on one master with a streaming standby,
// and no transition is in progress.
import type { SsmCluster } from './cluster.ts'
import { unlike } from '../../scenario/steps/matching.ts'
import type { PollResult } from '../../time/eventually.ts'
import { attemptToRead, Unreadable } from '../../unreadable.ts'
import { unsettledIn } from './parse/cluster-top.ts'
import type { SsmConsole } from './access/console.ts'
import type { SsmGui } from './access/gui.ts'
import { haStatusFacts } from './facts/ha-status.ts'
import { told } from './facts/values.ts'
import type { HaStatus } from './parse/ha-status.ts'
import { hasSection, statusText } from './parse/ha-status-parts.ts'
import { readsGui } from './target.ts'
import { serverAt } from './access/server-at.ts'

/** Returns what is wrong, if anything is. */
type Condition = () => string | false | undefined

/** Rejects with `Unreadable` if nothing that is readable is wrong, but a fact is unreadable. */
export async function health(
  cluster: SsmCluster,
  console: SsmConsole,
  gui: SsmGui,
  signal: AbortSignal,
): Promise<PollResult<string | undefined>> {
  const statuses = await Promise.all(
    cluster.nodes.map(async node => {
      const { status, transcript } = await console.haStatus(node, signal)
      return { node, status, transcript, role: status.replication?.role }
    }),
  )
  const [master, ...more] = statuses.filter(({ role }) => role === 'master')
  if (!master || more.length > 0)
    return unlike(
      undefined,
      'expected one replication master, but ' +
        statuses.map(({ node, role }) => `${node} says ${role ?? 'HA is not enabled'}`).join(' and '),
    )
  const doubts: Unreadable[] = []
  const problemIn = (...conditions: Condition[]): string | undefined => {
    const found = conditions.map(condition => attemptToRead(condition))
    doubts.push(...found.filter(one => one instanceof Unreadable))
    return found.find(one => typeof one === 'string')
  }
  const standby = cluster.otherThan(master.node)
  const slave = statuses.find(({ node }) => node === standby)?.status.replication
  const sendersOf = ({ replication }: HaStatus) => replication?.toStandby ?? []
  const { heartbeat } = standby.addresses
  const noStream = (): string =>
    `${master.node} does not stream to ${standby}${heartbeat ? ` at ${heartbeat}` : ''}: ${describe(master.status)}`
  const notFollowing = (): string =>
    `${standby} does not follow ${master.node}: it says ${slave?.role ?? 'nothing'} of ` +
    told(() => slave?.peer?.name ?? 'no peer')
  const allAre = (good: string, part: 'daemons' | 'pcsd', title: string) => (): string | undefined => {
    const states = attemptToRead(() => master.status[part])
    const hasEntry = cluster.target.readings?.[haStatusFacts[part === 'pcsd' ? 'online' : part].name] !== undefined
    // Not every release of pcs prints the section. An entry in `readings` shows that this one has the fact.
    if (states instanceof Unreadable && !hasEntry && !hasSection(title, statusText(master.transcript, [])))
      return undefined
    const [name, state] = Object.entries(master.status[part]).find(([, state]) => state !== good) ?? []
    return name && `${master.node} says ${name}: ${state}`
  }
  const byConsoles = problemIn(
    ...statuses.map(
      ({ node, status }) =>
        () =>
          status.cluster !== 'running' && `${node} says cluster ${status.cluster}`,
    ),
    allAre('active/enabled', 'daemons', 'Daemon Status'),
    allAre('Online', 'pcsd', 'PCSD Status'),
    // Two servers that have just reconnected may each look healthy for a moment and then restart their resources.
    ...statuses.flatMap(({ node, transcript }) =>
      unsettledIn(transcript).map(line => () => `${node} says ${JSON.stringify(line)}`),
    ),
    () => sendersOf(master.status).length !== 1 && noStream(),
    () => sendersOf(master.status).some(({ state }) => state !== 'streaming') && noStream(),
    () => heartbeat !== undefined && sendersOf(master.status).some(one => one.clientAddr !== heartbeat) && noStream(),
    () => slave?.role !== 'slave' && notFollowing(),
    () => slave?.peer?.name !== master.node.name && notFollowing(),
  )
  if (byConsoles !== undefined) return unlike(undefined, byConsoles)
  const answer = await serverAt(cluster.vip, cluster.target, signal)
  // If this host cannot tell which server answered, the page below identifies it.
  if (!answer.serves || (answer.server ?? master.node.name) !== master.node.name)
    return unlike(undefined, `the VIP is not served by the master ${master.node}: ${answer.observed}`)
  const page = readsGui(cluster.target) ? await gui.haPage(signal) : undefined
  if (page) {
    const shown = (): string =>
      `the page shows ${told(() => page.cluster)}, heartbeat ${told(() => page.heartbeat)}: ${told(() => page.message)}`
    const byPage = problemIn(
      () => page.cluster !== 'Normal' && shown(),
      () => page.heartbeat !== 'Connected' && shown(),
      () =>
        page.active.node !== master.node.name &&
        `the page shows ${page.active.node} as active, but ${master.node} is master`,
    )
    if (byPage !== undefined) return unlike(undefined, byPage)
  }
  const doubt = doubts.find(({ isLeftOut }) => !isLeftOut)
  if (doubt) throw doubt
  const roles = `${master.node} is active, ${standby} streams`
  return {
    value: master.node.name,
    satisfied: true,
    observed: page ? `${roles}, the page shows ${told(() => page.cluster)}` : roles,
    ...(doubts.length > 0 && { leftOut: [...new Set(doubts)] }),
  }
}

function describe(status: HaStatus): string {
  const rows = status.replication?.toStandby ?? []
  return rows.map(row => `${told(() => row.clientAddr)} ${told(() => row.state)}`).join(', ') || 'no rows'
}
