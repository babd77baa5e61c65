// Recorded passes, judged by the checks that a scenario with exemptions has today: a defect counts in every phase that
// is not exempt.
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { catalogue } from '../../app/catalogue/catalogue.ts'
import { scenariosOf } from '../../harness/check.ts'
import { timelineOf } from '../../harness/checks/analysis/phases.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { checksInAnyPhase } from '../../harness/scenario/exemption.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { defects } from './defects.ts'
import { replacing, samplesOf, succeeded, withFailedWrites } from './generated/edits.ts'
import { recordingAt, within, withValue } from './recording.ts'

const scenarios = await catalogue()

/** A check for which the recording has no evidence is left out. */
function recordedAs(id, name) {
  const recording = recordingAt(join(import.meta.dirname, `passing/${name}.jsonl.gz`))
  const today = scenarios.find(one => displayId('scenario', one.id) === id && one.system === recording.system)
  const [{ begin }] = scenariosOf(recording.history)
  const recorded = checksInAnyPhase(begin)
  const promises = today.promises.filter(check => recorded.includes(check))
  const exemptions = today.exemptions.filter(({ check }) => recorded.includes(check))
  return { ...recording, history: replacing(recording.history, [begin], () => ({ ...begin, promises, exemptions })) }
}

function notPassed(history) {
  const verdicts = judgeScenario(scenariosOf(history)[0]).filter(({ verdict }) => verdict !== 'pass')
  return Object.fromEntries(verdicts.map(({ check, verdict }) => [displayId('check', check), verdict]))
}

test.for([
  ['ssm/products', 'ssm-loss-of-the-holder', 'split brain for 3 s after recovery', 'no-split-brain'],
  ['ssm/deploy', 'ssm-loss-of-the-holder', 'split brain for 3 s after recovery', 'no-split-brain'],
  ['ssm/isolation-of-the-active', 'ssm-loss-of-the-holder', 'a failback after recovery', 'no-automatic-failback'],
  [
    'ssm/planned-stop-of-both',
    'exempt/ssm-planned-stop-of-both',
    'no answer for 5 s after recovery',
    'no-recovery-outage',
  ],
  ['zstack/migrations-in-a-row', 'zstack-two-nodes-lost', 'refusals for 2 s after recovery', 'no-sporadic-read-errors'],
  [
    'any/primary-services-hung',
    'generic/etcd-partition',
    'every request takes 4.5 s, to the end',
    'no-sporadic-read-errors',
  ],
])('%s passes on %s, and fails with: %s', ([id, name, defect, check]) => {
  const recording = recordedAs(id, name)
  expect(notPassed(recording.history)).toEqual({})
  expect(notPassed(defects.find(one => one.name === defect).mutate(recording, 0.5))).toHaveProperty(check, 'fail')
})

describe('with the exemptions of a degraded cluster', () => {
  const { history, recovered } = recordedAs('any/primary-services-hung', 'generic/patroni-power-loss')
  const [{ failedOver, healed }] = timelineOf(scenariosOf(history)[0]).episodes
  const refusing = span =>
    withFailedWrites(
      history,
      succeeded(history, 'write').filter((write, index) => within(span, write) && index % 10 === 0),
      'fail',
    )

  test('one write in ten may be refused until the recovery, but not afterwards', () => {
    expect(notPassed(refusing({ from: failedOver, to: healed }))).toEqual({})
    for (const from of [failedOver, recovered.from])
      expect(notPassed(refusing({ from, to: Infinity }))).toEqual({ 'no-sporadic-write-errors': 'fail' })
  })

  test('an exempt check does not pass if the cluster never recovers', () => {
    const { node } = history.find(({ type }) => type === 'fault')
    const late = samplesOf(history, /^word$/, node).filter(({ t }) => t > healed)
    const unhealthy = replacing(history, late, sample => withValue(sample, { whole: false }))
    expect(notPassed(unhealthy)).toHaveProperty('no-sporadic-write-errors', 'unknown')
  })
})

// In this recording, the role has moved from redis-1 at 13 s, and the heal comes at 38 s.
test.for([
  ['pause-process', 29, 'fail'],
  ['kill-service', 22, 'fail'],
  // The service returns by itself at 20 s.
  ['kill-service', 22, 'pass', 20_000],
  ['impair-links', 29, 'pass'],
])(
  'after the failover from %s, writes that are refused from %i s on %s',
  ([fault, seconds, verdict, back = Infinity]) => {
    const { history: recorded } = recordedAs('any/primary-services-hung', 'generic/redis-partition')
    const returned = samplesOf(recorded, /^word$/, 'redis-1').filter(({ t }) => t > back)
    const history = replacing(recorded, returned, sample => withValue(sample, { whole: true }))
    const span = { from: seconds * 1000, to: (seconds + 5) * 1000 }
    const writes = succeeded(history, 'write').filter(write => within(span, write))
    const faults = history.filter(({ type }) => type === 'fault')
    const edited = replacing(withFailedWrites(history, writes, 'fail'), faults, event => ({ ...event, fault }))
    expect(notPassed(edited)['no-sporadic-write-errors'] ?? 'pass').toBe(verdict)
  },
)
