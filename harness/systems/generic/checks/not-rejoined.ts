// A node that has not rejoined lacks the records written since. That is a failed recovery, and no loss of data.
// Records that only such a node has are lost to clients, though.
import type { Check, ScenarioView } from '../../../check.ts'
import { memoized } from '../../../checks/analysis/evidence.ts'
import { faultsOf } from '../../../checks/analysis/faults.ts'
import { listed } from '../../../checks/analysis/format.ts'
import { ledgerOf } from '../../../checks/analysis/ledger.ts'
import { healthOf } from '../../../checks/analysis/phases.ts'
import { confirmedBad } from '../../../checks/analysis/samples.ts'
import { judgeBy } from '../../../checks/judge.ts'
import { records } from '../writes.ts'

/** Leaves the copies of such nodes out of `check`, but only if `recovery` fails the scenario. */
export function exceptNotRejoined(check: Check, recovery: Check): Check {
  const leftOutOf = memoized((view): string[] => {
    const nodes = notRejoinedIn(view)
    if (nodes.length === 0) return []
    const isReported = judgeBy([recovery], view).some(one => one.check === recovery.name && one.verdict === 'fail')
    return isReported ? nodes : []
  })
  return {
    ...check,
    judge(view) {
      const verdict = check.judge(view)
      const nodes = verdict.verdict === 'pass' ? [] : leftOutOf(view)
      if (nodes.length === 0) return verdict
      const rest = check.judge(withoutCopies(view, nodes))
      const stranded = strandedOn(nodes, view)
      if (rest.verdict !== 'fail' || stranded === 0)
        return { ...rest, why: `${rest.why}; not through ${listed(nodes)}, which had not rejoined (${recovery.name})` }
      const cause =
        `${listed(nodes)} did not rejoin (${recovery.name}), with the only copy of ${stranded} acknowledged ` +
        `${stranded === 1 ? 'record' : 'records'}. Without that copy: `
      return { ...rest, why: cause + rest.why, ...(rest.short && { short: cause + rest.short }) }
    },
    measure(view) {
      const all = check.measure?.(view) ?? {}
      const nodes = leftOutOf(view)
      if (nodes.length === 0) return all
      const { staleCopies } = all.made?.[0] ?? {}
      const { made = [] } = check.measure?.(withoutCopies(view, nodes)) ?? {}
      return { ...all, made: made.map(tally => ({ ...tally, ...(staleCopies && { staleCopies }) })) }
    },
  }
}

/**
 * The nodes that were unhealthy when their copies were read. A health check that fails everywhere may be about the
 * whole cluster, so it then counts only for the nodes that a fault has hit.
 */
function notRejoinedIn(view: ScenarioView): string[] {
  const { reads, unread } = ledgerOf(view, records)
  const { nodes } = healthOf(view)
  const asked = Map.groupBy([...reads, ...unread], ({ node = '' }) => node)
  const copies = [...asked].flatMap(([node, own]) => {
    const readAt = Math.max(...own.map(({ completed }) => completed))
    const samples = nodes.get(node)?.filter(({ t, state }) => t <= readAt && state !== 'missing')
    if (!samples) return []
    return { node, isUnhealthy: samples.length > 0 && confirmedBad(samples).at(-1)?.to === samples.at(-1)?.t }
  })
  const unhealthy = copies.filter(({ isUnhealthy }) => isUnhealthy).map(({ node }) => node)
  if (unhealthy.length < copies.length) return unhealthy
  return unhealthy.filter(node => faultsOf(view).some(fault => fault.node === node))
}

/** How many acknowledged records only these nodes have. Rebuilding them from the others would destroy those. */
function strandedOn(nodes: string[], view: ScenarioView): number {
  const { made, reads } = ledgerOf(view, records)
  const latest = [...new Map(reads.map(({ node = '', names }) => [node, names]))]
  const heldBy = (these: boolean): Set<string> =>
    new Set(latest.flatMap(([node, names]) => (nodes.includes(node) === these ? names : [])))
  return [...heldBy(true).difference(heldBy(false))].filter(name => made.get(name)?.acknowledged.length).length
}

function withoutCopies(view: ScenarioView, nodes: string[]): ScenarioView {
  const events = view.events.filter(
    event => event.type !== 'op' || event.f !== records.read || !nodes.includes(event.node ?? ''),
  )
  return { ...view, events }
}
