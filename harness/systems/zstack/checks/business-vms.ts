// Reads where the business VMs ran, from the API and from the hosts' processes.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, isRecord, memoized, readingsOf } from '../../../checks/analysis/evidence.ts'
import { finding } from '../../../checks/analysis/findings.ts'
import { recordsOf, type RoleSamples } from '../../../checks/analysis/roles.ts'
import { recordGapMs } from '../../../checks/analysis/windows.ts'
import { viewOf, type ViewQuestion } from '../../../checks/status/consistent-status.ts'
import type { BusinessVm, PlatformWord } from '../access/platform.ts'
import { underWayMs } from './vm-starts.ts'

export { startedByHand } from './vm-starts.ts'

/**
 * How long a migration may take. Until then, the waiting process on the destination does not count as a second copy. A
 * twin's VMs are small and migrate quickly.
 */
export const movedWithinMs = { twin: 15_000, real: 600_000 }

/** How long the platform's last answer stays valid: a few probe intervals. */
const platformMeantMs = 6000
/** In any other state, it is unknown whether the VM runs. */
const settled = ['Running', 'Stopped']

type VmsOfNode = Record<string, string>

export const neverReported = finding('the platform never reported a business VM')

export const wordsOf = memoized(view => readingsOf(view, { probe: 'platform' }, readWord))
export const recordsOfVms = memoized(view => recordsOf(view, readVms))

/** The platform's latest report on each VM. */
export function vmsIn(view: ScenarioView): BusinessVm[] {
  const vms = wordsOf(view).readings.flatMap(({ value }) => value?.vms ?? [])
  return [...new Map(vms.map(vm => [vm.uuid, vm])).values()]
}

/** Which hosts had a process of the VM. `waiting` includes processes that may be waiting for a migration. */
export function primariesOf(view: ScenarioView, { uuid }: BusinessVm, { waiting }: { waiting: boolean }): RoleSamples {
  const withinMs = view.run?.target?.twin === false ? movedWithinMs.real : movedWithinMs.twin
  return new Map(
    [...recordsOfVms(view).records].map(([node, samples]) => {
      let since: number | undefined
      let ranFrom = Infinity
      return [
        node,
        samples.map(({ value, ...sample }) => {
          const how = value?.[uuid]
          if (how === undefined) since = undefined
          else if (since === undefined) {
            since = sample.t
            ranFrom = Math.min(since + withinMs, movedBy(view, { uuid, node, since }))
          }
          const counts = how !== 'moved here' || waiting || sample.t > ranFrom
          return { ...sample, value: how !== undefined && counts }
        }),
      ]
    }),
  )
}

/**
 * When the migration had certainly finished: the platform reported the new host, and the old process had time to exit.
 */
function movedBy(view: ScenarioView, { uuid, node, since }: { uuid: string; node: string; since: number }): number {
  const reported = wordsOf(view).readings.find(
    ({ t, value }) =>
      t > since && value?.vms.some(vm => vm.uuid === uuid && vm.state === 'Running' && vm.node === node),
  )
  return reported ? reported.end + underWayMs : Infinity
}

export const applies = (view: ScenarioView): boolean => evidenceOf(view).samples.has('platform')

/** Compares the platform's report with each host's own record of whether a VM runs there. */
export function questionsOnVms(view: ScenarioView): ViewQuestion[] {
  const saying = (runs: boolean): string => (runs ? 'it runs' : 'it does not')
  return vmsIn(view).flatMap(({ uuid, name }) =>
    [...recordsOfVms(view).records].map(([host, samples]) => ({
      what: `whether ${name} runs on ${host}`,
      views: [
        viewOf('the platform', wordsOf(view).readings, platformMeantMs, ({ vms }) => {
          const { state, node } = vms.find(vm => vm.uuid === uuid) ?? {}
          return settled.includes(state ?? '') ? saying(state === 'Running' && node === host) : null
        }),
        viewOf(`the flight record of ${host}`, samples, recordGapMs, vms => saying(uuid in vms)),
      ],
    })),
  )
}

/** A VM started or stopped on a host. */
export interface Change {
  vm: BusinessVm
  node: string
  t: number
}

function readVms(value: unknown): VmsOfNode | undefined {
  return isRecord(value) && isRecord(value.vms) ? (value.vms as VmsOfNode) : undefined
}

function readWord(value: unknown): PlatformWord | undefined {
  return isRecord(value) &&
    typeof value.haEnabled === 'boolean' &&
    Array.isArray(value.vms) &&
    Array.isArray(value.hosts)
    ? (value as unknown as PlatformWord)
    : undefined
}
