// The endpoints that ZStack's clients use: the management VM's API and its web UI.
import { analyzeEndpoints, type EndpointFacts } from '../../../checks/analysis/availability.ts'
import { memoized } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import type { TimeWindow } from '../../../checks/analysis/windows.ts'
import { message } from '../../../message.ts'
import { called } from '../endpoints.ts'

/** The periods in which the VM is expected to be down: without quorum, and after `zsha stop`. */
export const closed = memoized((view): (TimeWindow & { faults: FaultTimeline[] })[] => {
  const stops = faultsOf(view)
    .filter(({ effect }) => effect === 'stopped')
    .map(fault => ({ from: fault.began, to: ended(fault), faults: [fault] }))
  const merged: (TimeWindow & { faults: FaultTimeline[] })[] = []
  for (const time of [...withoutMajority(view), ...stops].toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1)
    if (last && time.from <= last.to)
      Object.assign(last, { to: Math.max(last.to, time.to), faults: [...last.faults, ...time.faults] })
    else merged.push({ ...time })
  }
  return merged
})

export const managementVm = analyzeEndpoints(() => endpoints, {
  when: closed,
  until: message('reason.majority-of-nodes-was-back', 'a majority of the nodes was back'),
})

const endpoints: EndpointFacts[] = [
  { name: 'api', called: `the ${called.api}`, http: 'http', gapMs: { tcp: 1000, http: 5000 } },
  { name: 'gui', called: `the ${called.gui}`, http: 'http', gapMs: { tcp: 2500, http: 10_000 } },
]
