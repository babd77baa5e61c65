// Whether the start of a business VM had a cause: the scenario, the heal of a fault, or the VM's HA level.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, healBegan, sinceFault } from '../../../checks/analysis/faults.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { sayMs } from '../../../time/duration.ts'
import type { StepEvent } from '../../../history/history.ts'
import type { Tolerance } from '../../../tolerance.ts'
import type { BusinessVm, PlatformWord } from '../access/platform.ts'

/** The `action` of a step that starts a VM, on the VM's uuid. */
export const startVmAction = 'start-vm'

/** The title of that step in histories from before steps had an `action`. It never changes. */
export const startedByHand = (vm: string): string => `${vm} is started by hand in the web UI`

/** How long the platform may take to carry out what it has decided, in ms. */
export const underWayMs = 5000

export const startUnderWay: Tolerance = {
  name: 'vm-start-under-way',
  allows:
    `a VM that starts up to ${sayMs(underWayMs)} after a step or a heal asked for it, ` +
    'or after the HA switch was last on',
  reason: 'The platform decides on a start before the process exists.',
}

export function judgeStart(
  view: ScenarioView,
  { vm, node, t }: { vm: BusinessVm; node: string; t: number },
  platform: ProbeReading<PlatformWord>[],
): { broken?: Finding; tolerated?: Tolerance } {
  const byLevel = vm.level === 'NeverStop'
  if (isAskedFor(view, vm, t, 0) || (byLevel && !isSwitchedOff(platform, t, t))) return {}
  if (isAskedFor(view, vm, t, underWayMs) || (byLevel && !isSwitchedOff(platform, t - underWayMs, t)))
    return { tolerated: startUnderWay }
  const expected = byLevel
    ? 'no VM to be started while the HA switch is off'
    : `a VM with HA level ${vm.level} to stay stopped`
  const started = `${vm.name} was started on ${node} ${atTime(t)}, and not manually`
  return { broken: finding(`expected ${expected}; ${started} (${sinceFault(view, t)})`, t) }
}

/** A step may start the VM, and so may the heal of a fault that shut it down. */
function isAskedFor(view: ScenarioView, vm: BusinessVm, t: number, afterMs: number): boolean {
  const { steps } = evidenceOf(view)
  const endOf = (step: string): number =>
    steps.find(other => other.step === step && other.phase === 'end')?.t ?? Infinity
  const heals = faultsOf(view).filter(({ mechanism }) => mechanism === 'vm-shutdown')
  return [
    ...steps.flatMap(one => (one.phase === 'begin' && starts(one, vm) ? { from: one.t, to: endOf(one.step) } : [])),
    ...heals.map(fault => ({ from: healBegan(fault), to: ended(fault) })),
  ].some(({ from, to }) => from <= t && t <= to + afterMs)
}

function starts({ action, title }: StepEvent, vm: BusinessVm): boolean {
  return action ? action.name === startVmAction && action.on === vm.uuid : title === startedByHand(vm.name)
}

/** True if the platform reported the HA switch as off from before `from` until after `to`. */
function isSwitchedOff(platform: ProbeReading<PlatformWord>[], from: number, to: number): boolean {
  const words = platform.filter(({ value }) => value)
  const first = words.findLastIndex(({ end }) => end <= from)
  const next = words.findIndex(({ t }) => t > to)
  return first >= 0 && next >= 0 && words.slice(first, next + 1).every(({ value }) => value?.haEnabled === false)
}
