// The run had enough load, and a test host that could measure. This check never fails: it passes or is unknown.
import { unknown, type Check } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { EndpointAnalysis } from '../analysis/availability.ts'
import { ended, faultsOf, isUnsettled, describeFault } from '../analysis/faults.ts'
import { conclude, finding, gap, type Finding } from '../analysis/findings.ts'
import { missingHostSamples, lateHost } from '../tolerances/overloaded-host.ts'
import { attemptsOf } from '../analysis/ledger.ts'
import { limitOf, missingLimit, withArticle } from '../analysis/format.ts'
import { without, type TimeWindow } from '../analysis/windows.ts'
import type { Writes } from '../../presentation.ts'
import { always } from '../rules.ts'

/** The least time without a fault or outage in which a rate can be measured. */
const steadyMs = 2000

export interface LoadFacts {
  statement: string
  writes: Writes
  doors: EndpointAnalysis
}

export function loadHighEnough({ statement, writes, doors: endpoints }: LoadFacts): Check {
  const { thing } = writes
  return {
    name: 'load-high-enough',
    title: 'Enough test load',
    topic: 'test load',
    judges: always,
    statement,
    bounds: ['loadPerSecond', 'hostLateMs'],
    needs: ['workload'],
    applies: view => limitOf(view, 'loadPerSecond') !== undefined && attemptsOf(view, writes).length > 0,
    judge(view) {
      const limit = limitOf(view, 'loadPerSecond')
      if (!limit) return unknown(missingLimit('loadPerSecond'))
      const attempts = attemptsOf(view, writes)
      const acknowledged = attempts.filter(({ outcome }) => outcome === 'ok').map(({ completed }) => completed)
      const faults = faultsOf(view)
      const load: TimeWindow = {
        from: Math.min(...attempts.slice(0, 1).map(({ invoked }) => invoked)),
        to: attempts.reduce(
          (last, { invoked, completed }) => Math.max(last, completed === Infinity ? invoked : completed),
          -Infinity,
        ),
      }
      const unsteady = [
        ...faults.map(fault => ({ from: fault.began, to: fault.phases['proven-healed'] ?? ended(fault) })),
        ...endpoints.silencesOf(view).map(({ after, before }) => ({ from: after, to: before })),
      ]
      const steady = without(load, unsteady)
      const lengthMs = steady.reduce((sum, { from, to }) => sum + to - from, 0)
      const count = acknowledged.filter(t => steady.some(({ from, to }) => t >= from && t <= to)).length
      const rate = lengthMs > 0 ? count / (lengthMs / 1000) : 0
      const observed =
        `${rate.toFixed(1)} ${thing}s were acknowledged per second without a fault ` +
        `(${count} in ${sayMs(lengthMs)})`
      const missing: Finding[] = []
      if (attempts.length === 0) missing.push(finding(`no client tried to ${writes.create} ${withArticle(thing)}`))
      else if (lengthMs < steadyMs)
        missing.push(
          finding(
            `there were only ${sayMs(lengthMs)} of load without a fault or an outage, too little to measure its rate`,
          ),
        )
      else if (rate < limit.limit)
        missing.push(gap('write-rate', `expected a rate of at least ${limit.said}; ${observed}`))
      for (const fault of faults) {
        const justBefore = fault.began - steadyMs
        const wasAcknowledged = (since: number): boolean => acknowledged.some(t => t > since && t <= fault.began)
        const lastOver = Math.max(
          ...faults.flatMap(other =>
            other.began < fault.began ? (other.phases['proven-healed'] ?? ended(other)) : [],
          ),
        )
        // Clients are writing, but the cluster has not recovered from an earlier fault. This fault is meant to hit
        // that.
        const isRecovering =
          isUnsettled(view) &&
          lastOver > -Infinity &&
          !wasAcknowledged(lastOver) &&
          attempts.some(({ invoked, completed }) => invoked <= fault.began && completed > justBefore)
        if (attempts.length > 0 && lastOver <= justBefore && !isRecovering && !wasAcknowledged(justBefore)) {
          missing.push(
            finding(
              `no ${thing} was acknowledged in the ${sayMs(steadyMs)} before ${describeFault(fault)}, ` +
                'so it did not hit a cluster under load',
              fault.began,
            ),
          )
        }
      }
      const late = lateHost(view)
      return conclude({
        broken: [],
        missing: [...missing, ...missingHostSamples(view), ...(late ? [late] : [])],
        seen: () => finding(`${observed}; minimum ${limit.said}`),
      })
    },
  }
}
