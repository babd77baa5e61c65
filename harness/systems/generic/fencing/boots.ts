// Whether a history would show every reboot and power cycle, which is what a pass without any fencing rests on.
import type { ScenarioView } from '../../../check.ts'
import { isRecord, nodesOf, readingsOf } from '../../../checks/analysis/evidence.ts'
import { fencingsOf } from '../../../checks/analysis/fencings.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { bootProbe } from '../../../leases/boot.ts'

/** One finding for each node whose boot is not known at both ends of the scenario, unless it was left off. */
export function unknownBoots(view: ScenarioView, nodes = nodesOf(view)): Finding[] {
  return nodes.flatMap(node => {
    const { readings, odd } = readingsOf(view, { probe: bootProbe, node }, value =>
      isRecord(value) && typeof value.boot === 'string' ? value.boot : undefined,
    )
    const [first, last] = readings
    const isLeftOff = fencingsOf(view).some(fencing => fencing.node === node && fencing.on === Infinity)
    const unread = (isLeftOff ? [first] : [first, last]).filter(reading => reading?.value === undefined)
    const why = unread[0]?.error ?? 'it was not read'
    return [...odd, ...(unread.length > 0 ? [finding(`a reboot of ${node} may have been missed: ${why}`)] : [])]
  })
}
