// What any cluster promises, given what its target file tells of it.
import type { Check } from '../../../check.ts'
import { clusterConverges } from '../../../checks/cluster-converges.ts'
import { everyFaultProvenAndHealed } from '../../../checks/every-fault-proven-and-healed.ts'
import { givesUpBeforeTakeover } from '../../../checks/gives-up-before-takeover.ts'
import { loadHighEnough } from '../../../checks/load-high-enough.ts'
import { logsTellNoBadNews } from '../../../checks/logs-tell-no-bad-news.ts'
import { minorityHoldsNothing } from '../../../checks/minority-holds-nothing.ts'
import { noAutomaticFailback } from '../../../checks/no-automatic-failback.ts'
import { lastFailoverIsLikeTheFirst } from '../../../checks/last-failover-is-like-the-first.ts'
import { listsAreCurrent } from '../../../checks/lists-are-current.ts'
import { lostNodesAreTold } from '../../../checks/lost-nodes-are-told.ts'
import { serviceClockIsRight } from '../../../checks/service-clock-is-right.ts'
import { survivorsAnswer } from '../../../checks/survivors-answer.ts'
import { noReadRefusedInService } from '../../../checks/no-read-refused-in-service.ts'
import { noWriteFails } from '../../../checks/no-write-fails.ts'
import { noWriteRefusedInService } from '../../../checks/no-write-refused-in-service.ts'
import { nothingAcknowledgedLost } from '../../../checks/nothing-acknowledged-lost.ts'
import { nothingLeftBehind } from '../../../checks/nothing-left-behind.ts'
import { oneHolderAtATime } from '../../../checks/one-holder-at-a-time.ts'
import { oneStartForEachFault } from '../../../checks/one-start-for-each-fault.ts'
import { outageShorterThanBound } from '../../../checks/outage-shorter-than-bound.ts'
import { readsSeeNoGap } from '../../../checks/reads-see-no-gap.ts'
import { evidenceOf } from '../../../checks/reading/evidence.ts'
import { withoutMajority } from '../../../checks/reading/majority.ts'
import { clockSkew } from '../../../checks/reading/residue.ts'
import { assertedCheck } from '../../../checks/reading/steps.ts'
import { probesAt } from '../../../checks/reading/surfaces.ts'
import { recoveryInterruptsNobody } from '../../../checks/recovery-interrupts-nobody.ts'
import { writesStallShorterThanBound } from '../../../checks/writes-stall-shorter-than-bound.ts'
import type { Need } from '../../../needs.ts'
import { records } from '../writes.ts'
import { byMajority, doors, doorsIn } from './doors.ts'
import { answerers, answersOf, holders, wordProbe } from './readings.ts'
import { readers, recordChecks } from './records.ts'
import { residue } from './residue.ts'
import { wholeness } from './wholeness.ts'
import { lostNode } from './lost-node.ts'

const door = 'a door'
const service = 'the service'

export const describedChecks: Check[] = [
  needing(
    'holder',
    oneHolderAtATime({
      name: 'one-holder-at-a-time',
      statement: 'At most one node holds the service at any moment, by the nodes and to clients.',
      holder: 'holder',
      witnesses: view => [...new Set(doorsIn(view).flatMap(door => probesAt(door).slice(0, 1)))],
      door,
      applies: view => ['flight', wordProbe].some(probe => evidenceOf(view).samples.has(probe)),
      claimed: view => [{ what: 'by their own word both held it', skewMs: clockSkew(view), ...holders(view) }],
      writes: records,
      seen: view => [{ what: 'both answered clients in turn', deeds: answerers(view) }],
    }),
  ),
  needing(
    'holder',
    givesUpBeforeTakeover({
      statement: 'A node that is cut off has let go of the service before another one takes it.',
      holders,
      writes: records,
      mayBeDeposed: true,
    }),
  ),
  needing(
    'holder',
    minorityHoldsNothing({
      statement:
        'Without a majority of the nodes no node holds the service, but for as long as the bound allows at first.',
      what: service,
      holders,
      answers: answersOf,
      writes: records,
    }),
    'majority',
  ),
  needing(
    'holder',
    noAutomaticFailback({
      statement: 'The service moves only away from a node that a fault hit, and never because a node returned.',
      holder: 'holder',
      stays: 'the holder',
      what: service,
      node: 'node',
      holders,
      idle: view => (byMajority(view) ? withoutMajority(view) : []),
    }),
    'no-failback',
  ),
  needing(
    'holder',
    assertedCheck({
      name: 'service-is-held',
      title: 'A primary takes over',
      statement: 'One node holds the service, and another one where that is lost.',
    }),
  ),
  needing(
    'holder',
    assertedCheck({
      name: 'service-stays',
      title: 'No needless failover',
      statement: 'The service stays where it is while its node is well.',
    }),
  ),
  needing(
    'read-back',
    nothingAcknowledgedLost({
      name: 'no-acknowledged-record-lost',
      statement: 'Every acknowledged record is there at the end; no refused one is.',
      writes: records,
      readers,
      mayListTwice: true,
    }),
  ),
  outageShorterThanBound({
    statement: 'Clients are answered at every door again within the bound.',
    doors,
    writes: records,
  }),
  recoveryInterruptsNobody({ door, doors, writes: records }),
  readsSeeNoGap({ door: 'the doors', doors }),
  writesStallShorterThanBound({
    statement: 'While clients try to write, some record is acknowledged within every stretch of the bound.',
    writes: records,
    nobodyMayServe: view => ({
      surely: byMajority(view) ? withoutMajority(view) : [],
      inDoubt: [],
    }),
  }),
  noReadRefusedInService({ door, doors }),
  noWriteFails(records),
  noWriteRefusedInService({
    statement: 'While records are acknowledged, none that is asked for is refused.',
    allWrites: [records],
    doors,
  }),
  needing(
    'answerer',
    oneStartForEachFault({
      statement: 'What answers clients starts anew at most once for each fault.',
      what: service,
      answers: answerers,
    }),
  ),
  needing('whole', clusterConverges(wholeness)),
  ...recordChecks,
  needing('whole', lostNodesAreTold(lostNode), 'cluster-health'),
  needing('workload', listsAreCurrent, 'read-back'),
  survivorsAnswer,
  serviceClockIsRight,
  lastFailoverIsLikeTheFirst({ doors }),
  everyFaultProvenAndHealed,
  nothingLeftBehind(residue),
  needing('logs', logsTellNoBadNews),
  loadHighEnough({
    statement:
      'Records are acknowledged at the promised rate while nothing is broken, and the host is not too busy to measure.',
    writes: records,
    doors,
  }),
]

function needing(capability: Need, check: Check, ...more: Need[]): Check {
  return { ...check, needs: [...(check.needs ?? []), capability, ...more] }
}
