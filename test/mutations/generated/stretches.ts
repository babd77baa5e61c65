// Finds the stretches of a recorded pass in which the cluster's state is beyond doubt. It shares no code with the
// checks, so that a mistake in their timeline cannot hide itself.
import type { History, HistoryEvent } from '../../../harness/history/history.ts'
import { isSample, within, type Span } from '../recording.ts'

export type Phase = 'healthy' | 'failing over' | 'failed over' | 'no quorum' | 'rejoining' | 'recovered'

/** A node stays `faulted` until the next round of faults, unless it is primary again. */
export type Part = 'primary' | 'standby' | 'faulted'

export interface Stretch extends Span {
  phase: Phase
  /** counts the groups of overlapping faults, from 1 */
  round: number
  isLastRound: boolean
  /** the node that was primary throughout */
  primary: string | undefined
  /** `back` is when the round's last fault was proven healed, for a node that one of them hit */
  nodes: { node: string; part: Part; isOff: boolean; back: number | undefined }[]
}

/** The distance that a stretch keeps from a transition: one poll of every node, and its answer. */
export const marginMs = 3000

export function stretchesOf(history: History): Stretch[] {
  const rounds = roundsOf(history)
  const { nodes } = history.find(event => event.type === 'run')!.target
  return rounds.flatMap((faults, index) =>
    spansOf(history, faults, index === 0)
      .filter(([, from, to]) => from < to)
      .map(([phase, from, to]) => {
        const records = history.filter(event => isSample(event, /^flight$/)).filter(one => within({ from, to }, one))
        const byNode = Map.groupBy(records, ({ node }) => node)
        const primary = [...byNode].find(([, own]) => phase !== 'failing over' && own.every(claimsRole))?.[0]
        const isHit = (node: string): boolean => phase !== 'healthy' && faults.some(fault => fault.node === node)
        const parts = nodes.map(({ name: node }): Stretch['nodes'][number] => ({
          node,
          part: node === primary ? 'primary' : isHit(node) ? 'faulted' : 'standby',
          isOff: isHit(node) && !byNode.has(node),
          back: isHit(node) ? Math.max(...faults.map(({ back }) => back)) : undefined,
        }))
        return { phase, from, to, round: index + 1, isLastRound: faults === rounds.at(-1), primary, nodes: parts }
      }),
  )
}

export function claimsRole(event: HistoryEvent): boolean {
  return isSample(event, /^flight$/) && (event.value as { holds?: boolean } | undefined)?.holds === true
}

type Fault = { node: string; requested: number; proven: number; healed: number; back: number }

function roundsOf(history: History): Fault[][] {
  const events = history.filter(event => event.type === 'fault')
  const rounds: Fault[][] = []
  for (const { id, node, t, effect } of events.filter(({ phase }) => phase === 'requested')) {
    if (effect === 'unharmed') continue
    const at = (phase: string): number => events.find(event => event.id === id && event.phase === phase)!.t
    if (!rounds.at(-1)?.some(({ healed }) => healed > t)) rounds.push([])
    rounds.at(-1)!.push({ node, requested: t, proven: at('proven'), healed: at('healed'), back: at('proven-healed') })
  }
  return rounds
}

/** The recordings have three nodes, so two faults leave no quorum. */
function spansOf(history: History, faults: Fault[], isFirst: boolean): [Phase, from: number, to: number][] {
  const proven = Math.max(...faults.map(fault => fault.proven))
  const healed = Math.min(...faults.map(fault => fault.healed))
  const steps = history.filter(event => event.type === 'step').filter(({ t }) => t > healed)
  const healthy = steps.find(({ check, phase }) => check === 'cluster-converges' && phase === 'end')!.t
  const [watch, watched] = steps.filter(step => step.for !== undefined && step.check === undefined)
  const { requested, node } = faults[0]!
  const around: [Phase, number, number][] = [
    ['healthy', isFirst ? history.find(({ type }) => type === 'scenario')!.t : requested, requested],
    ['recovered', watch!.t + marginMs, watched!.t],
  ]
  if (faults.length > 1) return [...around, ['no quorum', proven, healed - marginMs]]
  const takeover = history.find(event => claimsRole(event) && 'node' in event && event.node !== node)!.t
  const served = history.find(event => event.type === 'op' && event.phase === 'ok' && event.t > takeover)!.t
  return [
    ...around,
    ['failing over', proven, takeover],
    ['failed over', served + marginMs, healed - marginMs],
    ['rejoining', healed, healthy],
  ]
}
