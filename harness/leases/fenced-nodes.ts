// Powers on the nodes that were switched off during a fault, as the journal lists them.
import { AccessError, type Freezer, type Access } from '../access.ts'
import type { FaultKind } from '../fault.ts'
import { messageOf } from '../text/error-text.ts'
import { limited } from '../time/deadline.ts'
import { eventually, type PollResult } from '../time/eventually.ts'
import { noted, openFaults, type Healer, type Journal } from './journal.ts'
import { bootLimitMs, faultLimitMs, inspectionTimeoutMs, powerEveryMs } from './limits.ts'
import type { Ownership } from './ownership.ts'
import { powerOf } from '../target/target.ts'
import { noAnswerIn } from '../text/no-answer.ts'

/** A fence action that was still under way may switch a booting node off again, and so may its retry. */
const mostRepeats = 2

export interface FencedNodes {
  journal: Journal
  access: Access
  by: Healer
  ownership?: Ownership
}

/**
 * The nodes to power on after a run has died. The guardian acts within seconds, so it adds those that went off since
 * the run last looked. `haywire heal` may run days later, when someone may have switched a node off on purpose.
 */
export async function fencedNodesOf(
  { journal, access, by }: FencedNodes,
  kinds: Readonly<Record<string, FaultKind>>,
): Promise<string[]> {
  const state = journal.read()
  const faults = openFaults(state).map(({ fault }) => fault)
  const ours = faults.filter(({ kind, parameters }) => kinds[kind]?.effect(parameters) === 'off')
  const unsure = by === 'guardian' && faults.length > 0 ? state.powered : []
  using limit = limited(inspectionTimeoutMs(access.target))
  const found = await Promise.all(
    unsure
      .filter(node => !ours.some(fault => fault.node === node))
      .map(async node => ((await isOff(node, access, limit.signal).catch(() => false)) ? [node] : [])),
  )
  for (const node of found.flat()) noted(() => journal.append({ type: 'power', node, phase: 'fenced', by }))
  return [...state.fenced, ...found.flat()]
}

/** Resolves with false, and leaves the node alone, if another test host has taken over the cluster. */
export async function powerOn(
  node: string,
  { journal, access, by, ownership }: FencedNodes,
  signal?: AbortSignal,
): Promise<boolean> {
  const isOurs = (await ownership?.successor()) === undefined
  using limit = limited(faultLimitMs(access.target), signal)
  if (isOurs) await access.power(node).on(limit.signal)
  noted(() => journal.append({ type: 'power', node, phase: isOurs ? 'on' : 'left', by }))
  return isOurs
}

/**
 * Rejects unless the node's SSH server answers within the time of a boot, or if it is switched off again and again.
 * Resolves with false if another test host has taken over the cluster.
 */
export async function awaitBoot(node: string, parts: FencedNodes, signal?: AbortSignal): Promise<boolean> {
  const { access } = parts
  using limit = limited(faultLimitMs(access.target), signal)
  let repeats = 0
  const observe = async (until: AbortSignal): Promise<PollResult<'booted' | 'kept off' | 'not ours' | undefined>> => {
    const observed = 'its SSH port accepts no connections'
    const knock = await access.knock(node, { withinMs: 500, signal: until })
    if (knock === 'accepts') return { value: 'booted', satisfied: true, observed: 'its SSH port accepts connections' }
    if (knock === 'silent' && (await isOff(node, access, until))) {
      if (repeats === mostRepeats) return { value: 'kept off', satisfied: true, observed }
      repeats += 1
      if (!(await powerOn(node, parts, until))) return { value: 'not ours', satisfied: true, observed }
    }
    return { value: undefined, satisfied: false, observed }
  }
  const { value } = await eventually(`${node} has booted`, observe, {
    within: `${bootLimitMs(access.target)}ms`,
    every: `${powerEveryMs(access.target)}ms`,
    signal: limit.signal,
  })
  if (value === 'kept off')
    throw new Error(`Haywire powered it on ${repeats + 1} times, but the cluster or a person keeps switching it off`)
  return value === 'booted'
}

export async function isOff(node: string, access: Access, signal: AbortSignal): Promise<boolean> {
  if (!powerOf(access.target, node)) return false
  const { status, freezer } = access.power(node)
  // A suspended machine keeps its memory, even if its driver reports it as off.
  return (await status(signal)) === 'off' && !(freezer && (await isSuspended(freezer, signal)))
}

/** For a machine that is reported as off. The query may fail for one that really is, but it must get an answer. */
export function isSuspended(freezer: Freezer, signal: AbortSignal): Promise<boolean> {
  return freezer.frozen(signal).catch((error: unknown) => {
    if ((error instanceof AccessError && error.kind === 'timeout') || noAnswerIn(messageOf(error))) throw error
    return false
  })
}

export function sayNotBack(node: string, error: unknown): string {
  return `${node} was powered off during a fault, and is not back: ${messageOf(error)}\n  by hand: switch ${node} on`
}
