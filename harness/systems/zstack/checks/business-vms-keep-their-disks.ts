// A business VM that was restarted or moved runs from the same disks as before.
import type { Check } from '../../../check.ts'
import { isRecord } from '../../../checks/analysis/evidence.ts'
import { conclude, finding } from '../../../checks/analysis/findings.ts'
import { operationsOn, revisitedSessionsOf } from '../../../checks/analysis/sessions.ts'
import { atTime, listed } from '../../../checks/analysis/format.ts'
import { always } from '../../../checks/rules.ts'

export interface VmDisks {
  uuid: string
  name: string
  node: string
  /** For each disk's path, a digest of the part that a running guest does not change. */
  disks: Record<string, string>
}

/** The name under which the history records the disks. */
export const disksName = 'vm-disks'

export const businessVmsKeepTheirDisks: Check = {
  name: 'business-vms-keep-their-disks',
  title: 'VMs keep their disks',
  topic: 'data corruption',
  judges: always,
  statement: 'At the end, each business VM has the same disk files as before, each with the same first sector.',
  bounds: [],
  needs: ['business-vms', 'root-shell'],
  applies: view => operationsOn(view, disksName, 'take').length > 0,
  unwatched: view =>
    operationsOn(view, disksName, 'take').some(
      ({ outcome, value }) => outcome === 'ok' && withDisks(value).length === 0,
    )
      ? 'before the first fault, no running business VM had a file-backed disk'
      : undefined,
  judge(view) {
    const { pairs, missing } = revisitedSessionsOf(view, disksName, () => 'the storage of the business VMs')
    const compared = pairs.flatMap(({ taken, revisited }) =>
      withDisks(taken.value).flatMap(before => {
        const after = vmsIn(revisited.value).find(({ uuid }) => uuid === before.uuid)
        return after ? [{ before, after, t: revisited.completed }] : []
      }),
    )
    if (pairs.length > 0 && compared.length === 0)
      missing.push(finding('the disks of no business VM could be read at the end'))
    return conclude({
      broken: compared.flatMap(({ before, after, t }) =>
        differences(before.disks, after.disks).map(difference =>
          finding(`expected ${before.name} to keep its disks; on ${after.node} ${atTime(t)}, ${difference}`, t),
        ),
      ),
      missing,
      seen: () =>
        finding(
          `the same disks as before: ${listed(compared.map(({ after }) => `${after.name} on ${after.node}`))}`,
          ...compared.map(({ t }) => t),
        ),
    })
  },
}

function differences(before: VmDisks['disks'], after: VmDisks['disks']): string[] {
  return Object.keys({ ...before, ...after }).flatMap(path => {
    if (before[path] === after[path]) return []
    if (after[path] === undefined) return `it no longer has ${path}`
    return before[path] === undefined ? `it has a new disk, ${path}` : `the first sector of ${path} has changed`
  })
}

function withDisks(value: unknown): VmDisks[] {
  return vmsIn(value).filter(({ disks }) => Object.keys(disks).length > 0)
}

function vmsIn(value: unknown): VmDisks[] {
  return Array.isArray(value) ? value.filter((vm): vm is VmDisks => isRecord(vm) && isRecord(vm.disks)) : []
}
