// A business VM keeps running unless something happens to its host.
import type { Check, ScenarioView } from '../../../check.ts'
import { sinceFault, wasHit } from '../../../checks/analysis/faults.ts'
import { conclude, finding } from '../../../checks/analysis/findings.ts'
import { spansOf } from '../../../checks/analysis/roles.ts'
import { atTime, listed } from '../../../checks/analysis/format.ts'
import { recordGapMs } from '../../../checks/analysis/windows.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import type { BusinessVm } from '../access/platform.ts'
import { underWayMs } from './vm-starts.ts'
import { always } from '../../../checks/rules.ts'
import { neverReported, wordsOf, recordsOfVms, vmsIn, primariesOf, applies, type Change } from './business-vms.ts'

/** How long after a fault is healed its host may still stop VMs because of it. */
const recoversMs = 30_000

const endAfterHeal: Tolerance = {
  name: 'vm-ends-after-heal',
  allows: `a VM that ends up to ${sayMs(recoversMs)} after a fault on its host was healed`,
  reason: 'A host that returns ends the VMs that the platform has started elsewhere meanwhile.',
}

const noOtherHost: Tolerance = {
  name: 'no-other-host',
  allows: `a VM that ends within ${sayMs(underWayMs)} of a moment at which no other host is usable`,
  reason: 'Maintenance mode stops a VM that cannot be migrated.',
}

export const businessVmsAreLeftAlone: Check = {
  name: 'business-vms-are-left-alone',
  title: 'Unaffected VMs keep running',
  topic: 'VM availability',
  judges: always,
  statement:
    "A business VM's process stops only if a fault hit its host, or if its host must be evacuated and no other host is available.",
  bounds: [],
  needs: ['business-vms', 'recorder'],
  tolerances: [endAfterHeal, noOtherHost],
  applies,
  judge(view) {
    const vms = vmsIn(view)
    const ends = vms.flatMap(vm => endsOf(view, vm))
    const withoutFault = ends.filter(end => !isHit(view, end, 0))
    const late = withoutFault.filter(end => !isHit(view, end, recoversMs))
    return conclude({
      tolerated: [
        late.length < withoutFault.length && endAfterHeal,
        late.some(end => hasNoOther(view, end)) && noOtherHost,
      ],
      broken: late
        .filter(end => !hasNoOther(view, end))
        .map(({ vm, node, t }) =>
          finding(
            `expected ${vm.name} to keep running, because no fault hit its host; it stopped on ${node} ${atTime(t)} (${sinceFault(view, t)})`,
            t,
          ),
        ),
      missing: [
        ...wordsOf(view).odd,
        ...recordsOfVms(view).missing,
        ...(wordsOf(view).readings.every(({ value }) => value === undefined) ? [neverReported] : []),
      ],
      seen: () =>
        finding(
          `${listed(vms.map(({ name }) => name))}: ${ends.length === 0 ? 'none stopped' : `${ends.length} ended, each with a cause on its host`}`,
          ...ends.map(({ t }) => t),
        ),
    })
  },
}

/** When the VM's process disappeared from a host without a process on another host taking over. */
function endsOf(view: ScenarioView, vm: BusinessVm): Change[] {
  const held = primariesOf(view, vm, { waiting: true })
  const spans = spansOf(held)
  return spans.flatMap(({ node, last }) => {
    const next = held.get(node)?.find(({ t }) => t > last.t)
    // If the host's record ends here, the VM went down with its host.
    if (!next || next.t - last.end > recordGapMs) return []
    const goesOn = spans.some(
      other => other.node !== node && other.first.t <= next.t && other.last.end >= last.t - recordGapMs,
    )
    return goesOn ? [] : [{ vm, node, t: next.t }]
  })
}

function isHit(view: ScenarioView, { node, t }: Change, afterHealMs: number): boolean {
  return wasHit(view, { node, from: t, to: t }, afterHealMs)
}

/** True if no other host was usable. Maintenance mode then stops the VM instead of migrating it. */
function hasNoOther(view: ScenarioView, { node, t }: Change): boolean {
  return wordsOf(view).readings.some(
    ({ t: asked, end, value }) =>
      value !== undefined &&
      end >= t - underWayMs &&
      asked <= t + underWayMs &&
      // A host that is still connecting counts as usable.
      !value.hosts.some(host => host.node !== node && host.state === 'Enabled' && host.status !== 'Disconnected'),
  )
}
