// Business VMs run by their level of high availability, and never twice: by what the platform says of them, and by the
// processes on their hosts.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { onePrimaryAtATime, type Claimed } from '../../../checks/one-holder-at-a-time.ts'
import { evidenceOf, isRecord, memoized, readingsOf } from '../../../checks/analysis/evidence.ts'
import { sinceFault, wasHit } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate } from '../../../checks/analysis/findings.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { recordsOf, spansOf, type RoleSamples } from '../../../checks/analysis/roles.ts'
import { atTime, limitOf, listed, missingLimit } from '../../../checks/analysis/say.ts'
import { recordGapMs, type TimeWindow } from '../../../checks/analysis/watch.ts'
import { viewOf, type ViewQuestion } from '../../../checks/views-agree.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import type { BusinessVm, PlatformWord } from '../platform.ts'
import { judgeStart, restartByHeal, startUnderWay, underWayMs } from './vm-starts.ts'

export { startedByHand } from './vm-starts.ts'

/**
 * A VM that is moved has a process on both hosts until then, in ms: the copy that waits counts when it is older. A twin's are
 * small.
 */
const movedWithinMs = { twin: 15_000, real: 600_000 }
/** So long after its heal a host may still end VMs for what was done to it, in ms. */
const recoversMs = 30_000

/** How long the platform may be silent and still mean what it said before, in ms: some periods of its probe. */
const platformMeantMs = 6000
/** Of a VM in another state nobody says whether it runs. */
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

const neverTold = finding('the platform never told of a business VM')

const wordsOf = memoized(view => readingsOf(view, { probe: 'platform' }, readWord))
const recordsOfVms = memoized(view => recordsOf(view, readVms))

/** By uuid, the latest that the platform said of each. */
function vmsIn(view: ScenarioView): BusinessVm[] {
  const vms = wordsOf(view).readings.flatMap(({ value }) => value?.vms ?? [])
  return [...new Map(vms.map(vm => [vm.uuid, vm])).values()]
}

/** Which hosts had a process of that VM. `waiting`: also one that may still wait for the VM to be moved there. */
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

/** By when that VM had surely moved there: the platform has said that it runs there, and the other process has ended. */
function movedBy(view: ScenarioView, { uuid, node, since }: { uuid: string; node: string; since: number }): number {
  const told = wordsOf(view).readings.find(
    ({ t, value }) =>
      t > since && value?.vms.some(vm => vm.uuid === uuid && vm.state === 'Running' && vm.node === node),
  )
  return told ? told.end + underWayMs : Infinity
}

const applies = (view: ScenarioView): boolean => evidenceOf(view).samples.has('platform')

const runOnce = onePrimaryAtATime({
  name: 'business-vms-run-once',
  title: 'No VM runs twice',
  statement: 'No business VM ever runs on two hosts at once, by the processes on the hosts.',
  holder: 'running instance',
  witnesses: () => ['platform'],
  door: 'the platform',
  applies,
  claimed: view =>
    vmsIn(view).map((vm): Claimed => ({
      what: `by their own flight records both ran ${vm.name}`,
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

export const businessVmsLeftAlone: Check = {
  name: 'business-vms-are-left-alone',
  title: 'Unaffected VMs keep running',
  statement:
    'A business VM ends only on a host to which something was done, or which has to be left while there is no other, by the processes on the hosts.',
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
            `expected ${vm.name} to go on, as nothing was done to its host; it ended on ${node} ${atTime(t)} (${sinceFault(view, t)})`,
            t,
          ),
        ),
      missing: [
        ...wordsOf(view).odd,
        ...recordsOfVms(view).missing,
        ...(wordsOf(view).readings.every(({ value }) => value === undefined) ? [neverTold] : []),
      ],
      seen: () =>
        finding(
          `${listed(vms.map(({ name }) => name))}: ${ends.length === 0 ? 'none ended' : `${ends.length} ended, each with a cause on its host`}`,
          ...ends.map(({ t }) => t),
        ),
    })
  },
}

export const businessVmsByTheirLevel: Check = {
  name: 'business-vms-by-their-level',
  title: 'VMs restart by their HA level',
  statement:
    'While the HA switch is on and a host is in use, a VM of the level NeverStop runs again within the bound; one of the level None, or any while the switch is off, is started only by hand.',
  bounds: ['vmRestartMs'],
  needs: ['business-vms', 'recorder'],
  tolerances: [startUnderWay, restartByHeal],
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
              `expected ${vm.name} (NeverStop) to run again within ${limit.said}; it did not for ${sayMs(to - from)} ${atTime(to)}, with the HA switch on and a host in use (${sinceFault(view, to)})`,
              from,
              to,
            )
            return ranAgain ? tooLate({ byMs: to - from - limit.limit, from, to }, idled) : idled
          }),
      ],
      missing: [...odd, ...recordsOfVms(view).missing, ...(vms.length === 0 ? [neverTold] : [])],
      seen: () =>
        finding(
          `${listed(vms.map(({ name, level }) => `${name} (${level})`))}: ${starts.length} starts, each as its level has it; the longest time that a NeverStop VM could have run and did not was ${sayMs(longest)}; allowed are ${limit.said}`,
          ...starts.map(({ t }) => t),
        ),
    })
  },
}

/** Whether a VM runs on a host, by the platform and by the host itself. */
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
        viewOf(`the record of ${host}`, samples, recordGapMs, vms => saying(uuid in vms)),
      ],
    })),
  )
}

/** A VM came to run on a host, or ended there. */
interface Change {
  vm: BusinessVm
  node: string
  t: number
}

/** When its process had gone from a host, while none on another host went on with it. */
function endsOf(view: ScenarioView, vm: BusinessVm): Change[] {
  const held = primariesOf(view, vm, { waiting: true })
  const spans = spansOf(held)
  return spans.flatMap(({ node, last }) => {
    const next = held.get(node)?.find(({ t }) => t > last.t)
    // One whose host wrote nothing more down has ended with it.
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

/** Whoever has to leave a host in maintenance mode is stopped where there is no other. */
function hasNoOther(view: ScenarioView, { node, t }: Change): boolean {
  return wordsOf(view).readings.some(
    ({ t: asked, end, value }) =>
      value !== undefined &&
      end >= t - underWayMs &&
      asked <= t + underWayMs &&
      // One that is just being connected will do.
      !value.hosts.some(host => host.node !== node && host.state === 'Enabled' && host.status !== 'Disconnected'),
  )
}

/** When it came to run that had run nowhere, by the hosts' own records; a move is no start. */
function startsOf(view: ScenarioView, vm: BusinessVm): Change[] {
  const spans = spansOf(primariesOf(view, vm, { waiting: true })).toSorted((a, b) => a.first.t - b.first.t)
  return spans.flatMap(({ node, first, notYet }) => {
    const ranElsewhere = spans.some(other => other.first.t < first.t && other.last.end >= first.t - recordGapMs)
    // Of one that ran at the first look nobody knows how it came to.
    return ranElsewhere || !notYet ? [] : [{ vm, node, t: first.t }]
  })
}

interface Idle extends TimeWindow {
  vm: BusinessVm
  /** it ended because the VM ran again */
  ranAgain?: true
}

/** When a VM did not run though the platform might have started it: it answered, its switch was on, a host was in use. */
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
