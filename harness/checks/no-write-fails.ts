// Losing a node that does not serve may keep writes waiting, but makes none fail: a client that waits for long enough is
// told that it is done.
import type { Check } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import { message } from '../message.ts'
import { faultsOf, sinceFault } from './analysis/faults.ts'
import { conclude, finding, tooLate } from './analysis/findings.ts'
import { attemptsOf, type Operation } from './analysis/ledger.ts'
import { waitOf } from './analysis/refusals.ts'
import { limitOf, fromTo, one } from './analysis/say.ts'
import type { Writes } from '../presentation.ts'
import type { Tolerance } from '../tolerance.ts'

const writesMayWait: Tolerance = {
  name: 'writes-may-wait',
  allows: 'a write that times out while no later one is acknowledged; `limits.writeStall` limits that time',
  reason: 'A primary with synchronous replication holds all writes until it has given up its lost standby.',
}

export function noWriteFails(writes: Writes): Check {
  return {
    name: 'no-write-fails',
    title: 'No failed writes',
    statement:
      'No attempt to write is refused or broken off, and none is left waiting while later ones are acknowledged.',
    bounds: [],
    needs: ['workload'],
    tolerances: [writesMayWait],
    // Where reads may have a gap, writes fail in it.
    applies: view => limitOf(view, 'readGapMs') !== undefined && attemptsOf(view, writes).length > 0,
    judge(view) {
      const attempts = attemptsOf(view, writes)
      const acknowledged = attempts.filter(({ outcome }) => outcome === 'ok')
      const unfinished = attempts.filter(({ completed }) => completed === Infinity)
      // Who gave up waiting while nobody got on shows a pause: how long that may be is another check's. Who had no
      // connection within its second, and so asked for nothing, lost a packet or had a busy host.
      const gaveUp = attempts.filter(({ error }) => error === 'timeout')
      const refused = attempts.filter(
        ({ outcome, error, completed }) => outcome !== 'ok' && error !== 'timeout' && completed !== Infinity,
      )
      const leftBehind = gaveUp.filter(
        attempt =>
          attempt.outcome === 'info' &&
          acknowledged.some(other => other.invoked > attempt.invoked && other.completed < attempt.completed),
      )
      const said = ({ outcome, error, invoked, completed }: Operation, how: string): ReturnType<typeof finding> =>
        finding(
          `expected every attempt to ${writes.create} ${one(writes.thing)} to be acknowledged, late perhaps; one ${how} ${fromTo(invoked, completed)}: ${outcome === 'fail' ? 'refused' : 'nobody knows what became of it'} (${error ?? 'no reason'}; ${sinceFault(view, completed)})`,
          invoked,
          completed,
        )
      return conclude({
        tolerated: [gaveUp.length > leftBehind.length && writesMayWait],
        broken: [
          ...refused.map(attempt => said(attempt, 'failed')),
          ...leftBehind.map(attempt => tooLate(waitOf(attempt), said(attempt, 'waited in vain while others got on'))),
        ],
        missing: [
          ...(acknowledged.length === 0
            ? [
                finding(
                  message('reason.no-was-acknowledged-at-all', 'no {thing} was acknowledged at all', {
                    thing: writes.thing,
                  }),
                ),
              ]
            : []),
          ...(faultsOf(view).length === 0 ? [finding('no fault was injected, so there was nothing to fail for')] : []),
          ...unfinished.map(({ invoked }) =>
            finding(
              `what became of the attempt ${fromTo(invoked, view.events.at(-1)?.t ?? invoked)} was never told`,
              invoked,
            ),
          ),
        ],
        seen: () => {
          const slowest = acknowledged.reduce((most, { invoked, completed }) => Math.max(most, completed - invoked), 0)
          return finding(
            `none of ${attempts.length} attempts failed${gaveUp.length > 0 ? `; ${gaveUp.length} gave up waiting while nobody got on` : ''}; the slowest was acknowledged after ${sayMs(slowest)}`,
          )
        },
      })
    },
  }
}
