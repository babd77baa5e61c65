// A business VM restarts, or stays stopped, as its HA level says.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate } from '../../../checks/analysis/findings.ts'
import { spansOf } from '../../../checks/analysis/roles.ts'
import { atTime, limitOf, listed, missingLimit } from '../../../checks/analysis/format.ts'
import { recordGapMs, type TimeWindow } from '../../../checks/analysis/windows.ts'
import { sayMs } from '../../../time/duration.ts'
import type { BusinessVm, PlatformWord } from '../access/platform.ts'
import { judgeStart, startUnderWay } from './vm-starts.ts'
import { neverReported, wordsOf, recordsOfVms, vmsIn, primariesOf, applies, type Change } from './business-vms.ts'

export const businessVmsByTheirLevel: Check = {
  name: 'business-vms-by-their-level',
  title: 'VMs restart by their HA level',
  topic: 'VM availability',
  statement:
    'While the HA switch is on and a host is available, a NeverStop VM restarts within the limit. A VM with HA level None, and any VM while the switch is off, starts only manually.',
  bounds: ['vmRestartMs'],
  needs: ['business-vms', 'recorder'],
  tolerances: [startUnderWay],
  applies: view => applies(view) && limitOf(view, 'vmRestartMs') !== undefined,
  judge(view) {
    const limit = limitOf(view, 'vmRestartMs')
    if (!limit) return unknown(missingLimit('vmRestartMs'))
    const { odd: invalid, readings } = wordsOf(view)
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
      missing: [...invalid, ...recordsOfVms(view).missing, ...(vms.length === 0 ? [neverReported] : [])],
      seen: () =>
        finding(
          `${listed(vms.map(({ name, level }) => `${name} (${level})`))}: ${starts.length} starts, all consistent with the HA levels; longest downtime of a NeverStop VM that could have run: ${sayMs(longest)}; limit ${limit.said}`,
          ...starts.map(({ t }) => t),
        ),
    })
  },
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
