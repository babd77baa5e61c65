// Says what is known about two nodes that claimed the primary role at once: whether both could act, or only one.
import type { ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import { namesServiceNodes } from '../../target/service-nodes.ts'
import { evidenceOf, isRecord, lacks } from './evidence.ts'
import { ended, healBegan, isKillOrHang, isPartition, returnedAt, wasHit, type FaultTimeline } from './faults.ts'
import { faultsAndFencingsOf } from './fencings.ts'
import { fromTo } from './format.ts'
import { noticeMs } from './health.ts'
import { directWritesOf, ledgerOf, type Operation } from './ledger.ts'
import { phaseAt } from './phases.ts'
import { answersIn, wasPrimary, type Overlap, type RoleSamples } from './roles.ts'
import { serviceKeptBy } from './service-roles.ts'
import { addressHeldByBoth } from './shared-addresses.ts'
import { without, type TimeWindow } from './windows.ts'

/** Two nodes that claimed the role: `old` had it first. */
export interface Rivals extends TimeWindow {
  old: string
  successor: string
  /** the fault by which `old` lost the role; absent if it was not deposed, but took a role that another node had */
  fault?: FaultTimeline
  /** the end of that fault, if it is a hang, and the first claim of `old` waited for it */
  silentUntil?: number
}

export type Ability =
  | { kind: 'one-address'; address: string }
  | { kind: 'both-commit'; ofOld: Operation[]; ofSuccessor: Operation[] }
  | { kind: 'one-commits'; ofOld: Operation[] }
  | { kind: 'only-claims'; why: string; edit?: string }

/** A write that fails speaks for this long before and after it: the rest between two writes, and a claim's way here. */
export const writeResolutionMs = 1500

/** Each follows an acknowledged write. The first may fail only because the cluster has just stopped serving. */
export const controlWrites = 2

/** Refusals show that a node cannot commit if they would otherwise be less likely than this. */
const chanceOfWrongKeys = 0.01

const aimingEdit =
  'make `write` connect to `$HAYWIRE_ADDRESSES` and to no other node (in a module, add `connectToNode`)'

export function rivalsIn(view: ScenarioView, roles: RoleSamples, { a, b, from, to }: Overlap): Rivals {
  const otherThan = (node: string): string => (node === a ? b : a)
  const fault = faultsAndFencingsOf(view).findLast(
    one =>
      [a, b].includes(one.node) &&
      one.effect !== 'unharmed' &&
      one.began <= from &&
      from <= returnedAt(one) + noticeMs &&
      wasPrimary(roles, one.node, one.began) === true &&
      wasPrimary(roles, otherThan(one.node), one.began) !== true,
  )
  const old = fault?.node ?? (termBegan(roles, a, from) <= termBegan(roles, b, from) ? a : b)
  const isStale = fault && !promotedItself(roles, fault, to) && !hadRecovered(view, from)
  return {
    old,
    successor: otherThan(old),
    from,
    to,
    ...(isStale && { fault, silentUntil: silentUntil(roles, fault, from) }),
  }
}

/** Whether the old primary was not deposed after all: it still commits long after its fault, or its rival gives up. */
export function hasKeptRole(view: ScenarioView, roles: RoleSamples, { old, successor, to, fault }: Rivals): boolean {
  const returned = fault ? returnedAt(fault) + noticeMs : Infinity
  const commits = directWritesOf(view).some(
    ({ node, outcome, invoked, completed }) =>
      node === old && outcome === 'ok' && invoked > returned && completed <= to,
  )
  const gaveUp = (node: string): number =>
    answersIn(roles.get(node)).find(({ t, value }) => t > to && !value)?.end ?? Infinity
  const [ofOld, ofRival] = [gaveUp(old), gaveUp(successor)]
  const outlasts = answersIn(roles.get(old)).some(({ t, end }) => t > ofRival && end < ofOld)
  return commits || (outlasts && !wasHit(view, { node: successor, from: to, to: ofRival }, 0))
}

export function abilityOf(view: ScenarioView, rivals: Rivals, writes: Writes): Ability {
  const { old, successor, from, to, fault } = rivals
  const address = addressHeldByBoth(view, { a: old, b: successor, from, to })
  if (address !== undefined) return { kind: 'one-address', address }
  const isolated = fault?.effect === 'cut-off' && from < healBegan(fault)
  const unreached: Ability = {
    kind: 'only-claims',
    why: `clients could not reach ${old} to ask it to commit, as they can in \`any/primary-partitioned\``,
  }
  const doubt = doubtAboutWrites(view)
  if (doubt) return isolated ? unreached : doubt

  const sentTo = (node: string): Operation[] =>
    directWritesOf(view).filter(
      one => one.node === node && one.completed >= from - writeResolutionMs && one.invoked <= to + writeResolutionMs,
    )
  // A node that has stepped down may pass a write that had to wait for the heal on to its successor.
  const wasPassedOn = ({ invoked, completed }: Operation): boolean =>
    fault !== undefined && invoked < healBegan(fault) && completed > Math.max(healBegan(fault), to)
  const isOwn = (write: Operation): boolean => write.outcome === 'ok' && !wasPassedOn(write)
  const ofOld = sentTo(old).filter(write => isOwn(write) && write.completed > from)
  const ofSuccessor = sentTo(successor).filter(({ outcome }) => outcome === 'ok')
  const [lastOfOld, firstOfSuccessor] = [ofOld.at(-1), ofSuccessor[0]]
  // The successor may be read-only until the old primary has stopped.
  const beforeItsFirst = sentTo(successor).filter(({ invoked }) => invoked < (firstOfSuccessor?.invoked ?? Infinity))
  const afterItsLast = sentTo(old).filter(write => !isOwn(write) && write.invoked > (lastOfOld?.invoked ?? -Infinity))
  if (lastOfOld && firstOfSuccessor) {
    const wasReadOnly = beforeItsFirst.length > 0
    const isAtOnce = wasReadOnly
      ? firstOfSuccessor.completed < lastOfOld.invoked
      : firstOfSuccessor.invoked <= lastOfOld.completed
    const isCertain = ({ completed }: Operation): boolean =>
      completed <= to || (fault !== undefined && isPartition(fault) && completed < healBegan(fault))
    const otherCause = isAtOnce && otherCauseOfCommits(view, rivals, [...ofOld, ...ofSuccessor], writes)
    if (otherCause) return otherCause
    if (isAtOnce && ofOld.some(isCertain)) return { kind: 'both-commit', ofOld, ofSuccessor }
    if (isAtOnce) return { kind: 'only-claims', why: `${old} acknowledged a write just as it stepped down` }
    if (!wasReadOnly)
      return { kind: 'only-claims', why: `${old} acknowledged a write, but ${successor} was asked only afterwards` }
  }
  const hasWorked = ({ node, outcome, completed }: Operation): boolean =>
    node === successor && outcome === 'ok' && completed >= from
  const worked = directWritesOf(view).find(hasWorked)
  if (!worked)
    return { kind: 'only-claims', why: `no write to ${successor}'s own address was acknowledged`, edit: aimingEdit }
  if (isolated) return unreached
  const unable = [...beforeItsFirst, ...afterItsLast]
  const claimed = { from: lastOfOld ? from : (rivals.silentUntil ?? from), to }
  const gap = firstGapIn(claimed, unable)
  if (gap) return { kind: 'only-claims', why: `no write shows whether ${old} could commit ${fromTo(gap.from, gap.to)}` }
  const isChance =
    namesServiceNodes(view.run?.target) && mayFailByChance(afterItsLast, [...new Set([...sentTo(successor), worked])])
  const waiting = unable.filter(write => !failedAtOnce(write))
  if (isChance && firstGapIn(claimed, waiting)) {
    const why = `${successor} refused writes too, so ${old} may have got only the keys of other shards`
    return { kind: 'only-claims', why, edit: 'make `write` choose a key of the node if it is given only one' }
  }
  return { kind: 'one-commits', ofOld: afterItsLast }
}

/** The first part of the overlap that none of these writes speaks for. */
function firstGapIn({ from, to }: TimeWindow, failed: Operation[]): TimeWindow | undefined {
  const covered = failed.map(({ invoked, completed }) => ({
    from: invoked - writeResolutionMs,
    to: completed + writeResolutionMs,
  }))
  return without({ from, to: Math.max(to, from + 1) }, covered)[0]
}

/** An answer that came only with the end of a hang says as little about the time before as one that timed out. */
function silentUntil(roles: RoleSamples, fault: FaultTimeline, from: number): number | undefined {
  const resumed = healBegan(fault)
  const answers = answersIn(roles.get(fault.node)).filter(({ t }) => t >= from)
  const hasWaited = answers[0]?.t === from && from < resumed && answers.every(({ end }) => end > resumed)
  return fault.mechanism === 'hang' && hasWaited ? resumed : undefined
}

/** A shard's primary also refuses the keys of other shards, and its successor shows how many those are. */
function mayFailByChance(ofOld: Operation[], ofSuccessor: Operation[]): boolean {
  const share = ofSuccessor.filter(failedAtOnce).length / ofSuccessor.length
  return share > 0 && share ** ofOld.filter(failedAtOnce).length > chanceOfWrongKeys
}

function failedAtOnce({ outcome, invoked, completed }: Operation): boolean {
  return outcome !== 'ok' && completed - invoked <= writeResolutionMs
}

/** Why both nodes may have acknowledged these writes without a split brain. A lost record rules that out. */
function otherCauseOfCommits(
  view: ScenarioView,
  rivals: Rivals,
  sent: Operation[],
  writes: Writes,
): Ability | undefined {
  const { reads } = ledgerOf(view, writes)
  const areStored = reads.some(({ names }) => sent.every(({ value }) => names.includes(String(value))))
  const kept = serviceKeptBy(view, rivals.old, rivals)
  if (kept !== undefined && (areStored || reads.length === 0))
    return { kind: 'only-claims', why: `${rivals.old} may have acknowledged its writes as the primary of ${kept}` }
  const why =
    'writes to both were acknowledged, and all of those were kept, so `write` may have found the primary by itself'
  return areStored ? { kind: 'only-claims', why, edit: aimingEdit } : undefined
}

/** A write speaks for the node that it was sent to only if such writes work, and those without an address fail. */
function doubtAboutWrites(view: ScenarioView): Ability | undefined {
  const doubt = (why: string, edit = aimingEdit): Ability => ({ kind: 'only-claims', why, edit })
  const writes = directWritesOf(view)
  const controls = writes.filter(({ node }) => node === undefined)
  if (lacks(view, 'workload')) return doubt('it has no client that could ask them to commit', 'add a `workload`')
  if (writes.length === 0) return { kind: 'only-claims', why: 'neither was asked to commit' }
  if (controls.some(({ outcome }) => outcome === 'ok')) return doubt("`write` also succeeds without a node's address")
  if (controls.length >= controlWrites) return undefined
  return doubt(`writes to a node's own address did not work (${writes.at(-1)?.error ?? 'no answer'})`)
}

/** A healthy standby knows its successor. Without a health check, a node that is still starting looks like one. */
function hadRecovered(view: ScenarioView, t: number): boolean {
  const words = evidenceOf(view).samples.get('word') ?? []
  return words.some(({ value }) => isRecord(value) && value.whole === true) && phaseAt(view, t).name === 'recovered'
}

function termBegan(roles: RoleSamples, node: string, t: number): number {
  return roles.get(node)?.findLast(sample => sample.t < t && sample.value === false)?.t ?? -Infinity
}

/** A node that takes the role during its fault was never elected. One that restarts only resumes it. */
function promotedItself(roles: RoleSamples, fault: FaultTimeline, until: number): boolean {
  const to = Math.min(until, healBegan(fault), ended(fault))
  const answers = answersIn(roles.get(fault.node)).filter(({ t }) => t > (fault.phases.proven ?? Infinity) && t < to)
  const keepsRunning = isPartition(fault) || (fault.effect === 'hurt' && !isKillOrHang(fault))
  return keepsRunning && answers.some(({ value }, index) => value && answers[index - 1]?.value === false)
}
