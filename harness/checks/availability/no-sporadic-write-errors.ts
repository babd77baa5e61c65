// Outside an outage, writes work as well as before the first fault. Other checks judge the length of outages.
import { unknown, type Check } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import type { EndpointAnalysis } from '../analysis/availability.ts'
import { memoized } from '../analysis/evidence.ts'
import { conclude, finding } from '../analysis/findings.ts'
import { judgeService, describePhases } from '../analysis/in-service.ts'
import { slowerAfterFailover } from '../analysis/latency.ts'
import { attemptsOf } from '../analysis/ledger.ts'
import { limitOf } from '../analysis/format.ts'
import { hasFailed, registerStreams, writeStream } from '../analysis/streams.ts'
import { faultedNode, linkFlaps, lostPacket, oneInterruption } from '../tolerances/outages.ts'
import { servesCleanly } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

export interface WritersFacts {
  statement: string
  /** each kind of record that clients create, the workload's own first */
  allWrites: [Writes, ...Writes[]]
  doors: EndpointAnalysis
}

export function noSporadicWriteErrors({ statement, allWrites, doors: endpoints }: WritersFacts): Check {
  const recordsOf = memoized(view =>
    allWrites.map(writes => writeStream(view, endpoints, writes)).filter(({ attempts }) => attempts.length > 0),
  )
  return {
    name: storedId('check', 'no-sporadic-write-errors'),
    title: 'No failed writes outside an outage',
    topic: 'failed writes',
    judges: servesCleanly,
    required: 'after-recovery',
    statement,
    bounds: [],
    needs: ['workload'],
    tolerances: [oneInterruption, faultedNode, linkFlaps, lostPacket, slowerAfterFailover],
    // It needs a steady load: a single attempt says nothing about service.
    applies: view => limitOf(view, 'loadPerSecond') !== undefined && attemptsOf(view, allWrites[0]).length > 0,
    judge(view) {
      const records = recordsOf(view)
      if (records.length === 0) return unknown('no write was attempted')
      if (records.every(({ attempts }) => attempts.every(hasFailed))) return unknown('no write was acknowledged')
      return conclude({
        ...judgeService(view, part => [...recordsOf(part), ...registerStreams(part, endpoints, 'set')]),
        seen: () => finding(`failed writes and median response time: ${describePhases(view, records)}`),
      })
    },
  }
}
