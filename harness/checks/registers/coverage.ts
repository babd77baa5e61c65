// Says how much the register clients observed, so that a pass states its scope and too little evidence is unknown.
import type { ScenarioView } from '../../check.ts'
import { registerOps } from '../../workload/register-ops.ts'
import { memoized } from '../analysis/evidence.ts'
import { ended, faultsOf, named } from '../analysis/faults.ts'
import { finding, type Finding } from '../analysis/findings.ts'
import { listed } from '../analysis/say.ts'
import { isWrite, registersOf } from './operations.ts'

/** Fewer successful reads than this say too little about a cluster. */
const fewestReads = 10
/** A pass names this many faults during which a node gave no answer, and counts the rest. */
const shownFaults = 2

export const coverageOf = memoized((view): { missing: Finding[]; observed: string } => {
  const { operations, registers, odd } = registersOf(view)
  const acknowledged = operations.filter(write => isWrite(write) && write.outcome === 'ok').length
  const reads = operations.filter(({ f }) => f === registerOps.get)
  const answered = reads.filter(({ outcome }) => outcome === 'ok')
  const [fault] = faultsOf(view)
  const missing = [...odd]
  if (acknowledged === 0) missing.push(finding('no write of a register was acknowledged'))
  if (answered.length < fewestReads)
    missing.push(finding(`only ${answered.length} of ${reads.length} reads succeeded; ${fewestReads} are needed`))
  else if (fault && !answered.some(({ invoked }) => invoked >= fault.began))
    missing.push(finding(`no read succeeded after ${named(fault)} began`, fault.began))
  const counts = `${answered.length} reads and ${acknowledged} acknowledged writes of ${registers.length} registers`
  return { missing, observed: [counts, ...silences(view)].join('; ') }
})

/** `etcd-1`, or the endpoint if the read named no node. */
export function placeOf(node: string | undefined): string {
  return node ?? 'the endpoint'
}

/** A node that refuses reads breaks no guarantee, but nothing is known about what it would have returned. */
function silences(view: ScenarioView): string[] {
  const reads = registersOf(view).operations.filter(({ f }) => f === registerOps.get)
  const byPlace = [...Map.groupBy(reads, ({ node }) => placeOf(node))].sort(([a], [b]) => a.localeCompare(b))
  const never = byPlace.filter(([, all]) => all.every(({ outcome }) => outcome !== 'ok')).map(([place]) => place)
  const during = faultsOf(view).flatMap(fault => {
    const [from, to] = [fault.phases.proven ?? fault.began, ended(fault)]
    const silent = byPlace
      .filter(([place]) => !never.includes(place))
      .filter(([, all]) => !all.some(({ invoked, completed }) => invoked >= from && completed < to))
    return silent.length > 0 ? `during ${named(fault)}, no read succeeded at ${listed(silent.map(([at]) => at))}` : []
  })
  const distinct = [...new Set(during)]
  const more = distinct.length - shownFaults
  return [
    ...(never.length > 0 ? [`no read ever succeeded at ${listed(never)}`] : []),
    ...distinct.slice(0, shownFaults),
    ...(more > 0 ? [`a node or endpoint also answered no read during ${more} more faults`] : []),
  ]
}
