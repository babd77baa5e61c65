// Finds endpoints that answer without a primary, and so let a late failover pass as no outage.
import type { ScenarioView } from '../../../check.ts'
import { ended, faultsOf, healBegan, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { fromTo, limitOf, listed } from '../../../checks/analysis/format.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { isDown, isDownOrStopped } from '../../../checks/analysis/losses.ts'
import { takenIn } from '../../../checks/analysis/samples.ts'
import type { TimeWindow } from '../../../checks/analysis/windows.ts'
import { dataNodesIn } from '../../../checks/analysis/evidence.ts'
import { checksNoContent } from '../../../endpoints/caveats.ts'
import { records } from '../writes.ts'
import { endpoints } from './endpoints.ts'
import { standbyUntil, wordsOf } from './readings.ts'

/** Empty if a workload, a command or a condition says what service is, because that may not need a primary. */
export function blindEndpoints(view: ScenarioView): Finding[] {
  const limit = limitOf(view, 'outageMs')
  if (!limit || !checksNoContent(view) || attemptsOf(view, records).length > 0) return []
  return faultsOf(view).flatMap(fault => {
    const vacancy = vacancyAfter(view, fault)
    if (!vacancy) return []
    const late = { from: vacancy.from + limit.limit, to: vacancy.to }
    const probes = endpoints.surfacesOf(view).filter(({ door: endpoint }) => endpoint.node !== fault.node)
    if (late.from >= late.to || probes.length === 0) return []
    if (!probes.every(({ readings }) => takenIn(late, readings).some(({ value }) => value?.ok))) return []
    const names = listed([...new Set(probes.map(({ door: endpoint }) => endpoint.name))])
    return finding(
      `the outage was not measured: no node was primary ${fromTo(vacancy.from, vacancy.to)}, limit ${limit.said}, ` +
        `but ${names} kept answering. Add \`expect\` for an answer that needs the primary, or a \`command\` endpoint`,
      vacancy.from,
      vacancy.to,
    )
  })
}

/** The time in which surely no node was primary, if another took over during the fault and no other fault interfered. */
function vacancyAfter(view: ScenarioView, fault: FaultTimeline): TimeWindow | undefined {
  const isAlone = faultsOf(view).every(one => one === fault || ended(one) <= fault.began || one.began >= ended(fault))
  if (!isDownOrStopped(fault.effect) || !isAlone) return undefined
  const inForce = { from: fault.phases.proven ?? Infinity, to: healBegan(fault) }
  const answers = wordsOf(view)
    .filter(({ node }) => dataNodesIn(view).includes(node))
    .map(({ node, readings }) => ({ node, all: takenIn(inForce, readings) }))
  const others = answers.flatMap(({ node, all }) => (node === fault.node ? [] : [all]))
  if (!others.flat().some(({ value }) => value?.holds)) return undefined
  // A node whose service has stopped may keep the role for a while.
  const own = isDown(fault.effect) ? [] : (answers.find(({ node }) => node === fault.node)?.all ?? [])
  const held = own.findLastIndex(({ value }) => value?.holds)
  return { from: held < 0 ? inForce.from : (own[held + 1]?.end ?? Infinity), to: Math.min(...others.map(standbyUntil)) }
}
