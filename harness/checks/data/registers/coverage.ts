// Says how much the register clients observed, so that a pass states its scope and too little evidence is unknown.
import type { ScenarioView } from '../../../check.ts'
import { memoized } from '../../analysis/evidence.ts'
import { ended, faultsOf, describeFault, type FaultTimeline } from '../../analysis/faults.ts'
import { finding, type Finding } from '../../analysis/findings.ts'
import { listed } from '../../analysis/format.ts'
import { registersOf, type RegisterOperation } from './operations.ts'

/** Fewer successful reads than this say too little about a cluster. */
const fewestReads = 10

export const coverageOf = memoized((view): { missing: Finding[]; observed: string } => {
  const { succeeded, registers, odd: invalid } = registersOf(view)
  const { writes: acknowledged, reads: answered } = succeeded
  const reads = readsByPlace(view)
  const [fault] = faultsOf(view)
  const missing = [...invalid]
  if (acknowledged === 0) missing.push(finding('no write of a register was acknowledged'))
  if (answered < fewestReads) {
    const tried = reads.reduce((sum, [, all]) => sum + all.length, 0)
    missing.push(finding(`only ${answered} of ${tried} reads succeeded; ${fewestReads} are needed`))
  } else if (fault && !reads.some(([, all]) => all.some(read => read.outcome === 'ok' && read.invoked >= fault.began)))
    missing.push(finding(`no read succeeded after ${describeFault(fault)} began`, fault.began))
  const never = reads.flatMap(([place, all]) => (all.some(({ outcome }) => outcome === 'ok') ? [] : place))
  if (answered > 0 && never.length > 0) missing.push(finding(`no read ever succeeded at ${listed(never.sort())}`))
  missing.push(...notRecovered(view))
  const counts = `${answered} reads and ${acknowledged} acknowledged writes of ${registers.length} registers`
  return { missing, observed: [counts, ...unservedDuringFaults(view)].join('; ') }
})

/** `etcd-1`, or the endpoint if the read named no node. */
export function placeOf(node: string | undefined): string {
  return node ?? 'the endpoint'
}

function readsByPlace(view: ScenarioView): [place: string, reads: RegisterOperation[]][] {
  return [...registersOf(view).reads].map(([node, reads]) => [placeOf(node), reads])
}

/** Operations that used to work, and no longer did at the end, say nothing about the recovered cluster. */
function notRecovered(view: ScenarioView): Finding[] {
  const kinds: [string, RegisterOperation[]][] = [
    ['updates', registersOf(view).writes],
    ...readsByPlace(view).map(([place, all]): [string, RegisterOperation[]] => [`reads at ${place}`, all]),
  ]
  return kinds.flatMap(([what, all]) => {
    const worked = all.findLastIndex(({ outcome }) => outcome === 'ok')
    const failed = all.slice(worked + 1)
    const isHealed = faultsOf(view).every(fault => ended(fault) < (failed.at(-fewestReads)?.invoked ?? -Infinity))
    if (worked < 0 || failed.length < fewestReads || !isHealed) return []
    return finding(`the last ${failed.length} ${what} failed, although no fault was left`, failed[0]?.invoked ?? 0)
  })
}

/** A node that refuses reads breaks no guarantee, but nothing is known about what it would have returned. */
function unservedDuringFaults(view: ScenarioView): string[] {
  const { writes } = registersOf(view)
  const byPlace = readsByPlace(view).sort(([a], [b]) => a.localeCompare(b))
  const gaps = faultsOf(view).flatMap(fault => {
    const [from, to] = [fault.phases.proven ?? fault.began, ended(fault)]
    const succeeded = ({ invoked, completed }: RegisterOperation): boolean => invoked >= from && completed < to
    const unserved = byPlace.filter(([, all]) => !all.some(succeeded))
    return [
      ...(unserved.length > 0
        ? [{ fault, gap: `no read succeeded at ${listed(unserved.map(([place]) => place))}` }]
        : []),
      ...(writes.some(succeeded) ? [] : [{ fault, gap: 'no write was acknowledged' }]),
    ]
  })
  return [...Map.groupBy(gaps, ({ gap }) => gap)].map(([gap, all]) => `${gap} during ${describeFaults(all)}`)
}

function describeFaults([first, ...more]: { fault: FaultTimeline }[]): string {
  const others = more.length === 0 ? '' : ` and ${more.length} other ${more.length === 1 ? 'fault' : 'faults'}`
  return `${first ? describeFault(first.fault) : ''}${others}`
}
