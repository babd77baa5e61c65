// Checks that business VMs follow their HA level and never run twice, using the API and the hosts' processes.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { noSplitBrain, type Claimed } from '../../../checks/primary/no-split-brain.ts'
import { evidenceOf, isRecord, memoized, readingsOf } from '../../../checks/analysis/evidence.ts'
import { sinceFault, wasHit } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate } from '../../../checks/analysis/findings.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { recordsOf, spansOf, type RoleSamples } from '../../../checks/analysis/roles.ts'
import { atTime, limitOf, listed, missingLimit } from '../../../checks/analysis/say.ts'
import { recordGapMs, type TimeWindow } from '../../../checks/analysis/watch.ts'
import { viewOf, type ViewQuestion } from '../../../checks/status/consistent-status.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import type { BusinessVm, PlatformWord } from '../access/platform.ts'
import { judgeStart, startUnderWay, underWayMs } from './vm-starts.ts'

export { startedByHand } from './vm-starts.ts'

/**
 * How long a migration may take. Until then, the waiting process on the destination does not count as a second copy. A
 * twin's VMs are small and migrate quickly.
 */
const movedWithinMs = { twin: 15_000, real: 600_000 }
/** How long after a fault is healed its host may still stop VMs because of it. */
const recoversMs = 30_000

/** How long the platform's last answer stays valid: a few probe intervals. */
const platformMeantMs = 6000
/** In any other state, it is unknown whether the VM runs. */
const settled = ['Running', 'Stopped']

const waitingCopy: Tolerance = {
  name: 'migration-copy',
  allows:
    `a second process that waits for its VM to be migrated, for at most ${sayMs(movedWithinMs.real)} ` +
    `(${sayMs(movedWithinMs.twin)} on a twin), and ${sayMs(underWayMs)} after the platform reports the move`,
  reason: 'A live migration starts QEMU on the destination before the source ends.',
}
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

type VmsOfNode = Record<string, string>

const neverReported = finding('the platform never reported a business VM')

const wordsOf = memoized(view => readingsOf(view, { probe: 'platform' }, readWord))
const recordsOfVms = memoized(view => recordsOf(view, readVms))

/** The platform's latest report on each VM. */
function vmsIn(view: ScenarioView): BusinessVm[] {
  const vms = wordsOf(view).readings.flatMap(({ value }) => value?.vms ?? [])
  return [...new Map(vms.map(vm => [vm.uuid, vm])).values()]
}

/** Which hosts had a process of the VM. `waiting` includes processes that may be waiting for a migration. */
function primariesOf(view: ScenarioView, { uuid }: BusinessVm, { waiting }: { waiting: boolean }): RoleSamples {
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

const applies = (view: ScenarioView): boolean => evidenceOf(view).samples.has('platform')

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

export const businessVmsAreLeftAlone: Check = {
  name: 'business-vms-are-left-alone',
  title: 'Unaffected VMs keep running',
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

export const businessVmsByTheirLevel: Check = {
  name: 'business-vms-by-their-level',
  title: 'VMs restart by their HA level',
  statement:
    'While the HA switch is on and a host is available, a NeverStop VM restarts within the limit. A VM with HA level None, and any VM while the switch is off, starts only manually.',
  bounds: ['vmRestartMs'],
  needs: ['business-vms', 'recorder'],
  tolerances: [startUnderWay],
  applies: view => applies(view) && limitOf(view, 'vmRestartMs') !== undefined,
  judge(view) {
    const limit = limitOf(view, 'vmRestartMs')
    if (!limit) return unknown(missingLimit('vmRestartMs'))
    const { odd, readings } = wordsOf(view)
    const vms = vmsIn(view)
    const starts = vms.flatMap(vm => startsOf(view, vm))
    const idle = vms.filter(({ level }) => level === 'NeverStop').flatMap(vm => idleTimes(view, vm))
    const longest = Math.max(0, ...idle.map(({ from, to }) => to - from))
    const judged = starts.map(start => judgeStart(view, start, readings))
    return conclude({
      tolerated: judged.map(({ tolerated }) => tolerated),
      broken: [
        ...judged.flatMap(({ broken }) => broken ?? []),
        ...idle
          .filter(({ from, to }) => to - from > limit.limit)
          .map(({ vm, from, to, ranAgain }) => {
            const idled = finding(
              `expected ${vm.name} (NeverStop) to restart within ${limit.said}; it was down for ${sayMs(to - from)} ${atTime(to)}, with the HA switch on and a host available (${sinceFault(view, to)})`,
              from,
              to,
            )
            return ranAgain ? tooLate({ byMs: to - from - limit.limit, from, to }, idled) : idled
          }),
      ],
      missing: [...odd, ...recordsOfVms(view).missing, ...(vms.length === 0 ? [neverReported] : [])],
      seen: () =>
        finding(
          `${listed(vms.map(({ name, level }) => `${name} (${level})`))}: ${starts.length} starts, all consistent with the HA levels; longest downtime of a NeverStop VM that could have run: ${sayMs(longest)}; limit ${limit.said}`,
          ...starts.map(({ t }) => t),
        ),
    })
  },
}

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
interface Change {
  vm: BusinessVm
  node: string
  t: number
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

/** When the VM started, according to the hosts' flight records. A migration is not a start. */
function startsOf(view: ScenarioView, vm: BusinessVm): Change[] {
  const spans = spansOf(primariesOf(view, vm, { waiting: true })).toSorted((a, b) => a.first.t - b.first.t)
  return spans.flatMap(({ node, first, notYet }) => {
    const ranElsewhere = spans.some(other => other.first.t < first.t && other.last.end >= first.t - recordGapMs)
    // If the VM already ran in the first sample, its start was not observed.
    return ranElsewhere || !notYet ? [] : [{ vm, node, t: first.t }]
  })
}

interface Idle extends TimeWindow {
  vm: BusinessVm
  /** The downtime ended because the VM restarted. */
  ranAgain?: true
}

/** When the VM was down although the platform responded, the HA switch was on and a host was available. */
function idleTimes(view: ScenarioView, vm: BusinessVm): Idle[] {
  const times: Idle[] = []
  let open: Idle | undefined
  // The platform does not know what runs on a host that it cannot reach.
  const runs = spansOf(primariesOf(view, vm, { waiting: true }))
  for (const { t, end, value } of wordsOf(view).readings) {
    const state = value?.vms.find(({ uuid }) => uuid === vm.uuid)?.state
    if (open && state === 'Running') open.ranAgain = true
    if (
      !value ||
      !mightRun(value) ||
      state === 'Running' ||
      (state === 'Unknown' && runs.some(({ first, last }) => first.t <= t && last.end >= t))
    )
      open = undefined
    else if (open) open.to = end
    else times.push((open = { vm, from: t, to: end }))
  }
  return times
}

function mightRun({ haEnabled, hosts }: PlatformWord): boolean {
  return haEnabled && hosts.some(isUsable)
}

function isUsable({ state, status }: PlatformWord['hosts'][number]): boolean {
  return state === 'Enabled' && status === 'Connected'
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
