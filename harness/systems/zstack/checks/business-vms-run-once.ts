// No business VM runs on two hosts at once.
import type { Check } from '../../../check.ts'
import { noSplitBrain, type Claimed } from '../../../checks/primary/no-split-brain.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { recordGapMs } from '../../../checks/analysis/windows.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import type { BusinessVm } from '../access/platform.ts'
import { underWayMs } from './vm-starts.ts'
import { movedWithinMs, recordsOfVms, vmsIn, primariesOf, applies } from './business-vms.ts'

const waitingCopy: Tolerance = {
  name: 'migration-copy',
  allows:
    `a second process that waits for its VM to be migrated, for at most ${sayMs(movedWithinMs.real)} ` +
    `(${sayMs(movedWithinMs.twin)} on a twin), and ${sayMs(underWayMs)} after the platform reports the move`,
  reason: 'A live migration starts QEMU on the destination before the source ends.',
}

const runOnce = noSplitBrain({
  name: 'business-vms-run-once',
  title: 'No VM runs twice',
  statement: 'No business VM ever has a running process on two hosts at once.',
  holder: 'running instance',
  witnesses: () => ['platform'],
  door: 'the platform',
  applies,
  claimed: view =>
    vmsIn(view).map((vm): Claimed => ({
      what: `their flight records show that both ran ${vm.name}`,
      held: primariesOf(view, vm, { waiting: false }),
      limitMs: recordGapMs,
      skewMs: clockSkew(view),
      missing: recordsOfVms(view).missing,
    })),
  seen: () => [],
})

export const businessVmsRunOnce: Check = {
  ...withTolerance(runOnce, waitingCopy, view => {
    const samplesWith = (vm: BusinessVm, waiting: boolean): number =>
      [...primariesOf(view, vm, { waiting }).values()].flat().filter(({ value }) => value).length
    return vmsIn(view).some(vm => samplesWith(vm, true) > samplesWith(vm, false))
  }),
  needs: ['business-vms', 'recorder'],
}
