// A frozen server lets its oldest requests time out, and answers the others at once when it thaws. The limit is 25 s.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../harness/check.ts'
import { outageWithinLimit } from '../../../../harness/checks/availability/outage-within-limit.ts'
import { managementVm } from '../../../../harness/systems/zstack/checks/endpoints.ts'
import { every, inOrder } from '../small-clusters.ts'
import { powerLoss, tellVm } from '../virtual-machine.ts'

const check = outageWithinLimit({ statement: '', doors: managementVm })
const probe = 'api-http'
/** just after a request */
const faultT = 10_210
const timeoutMs = 5000

function resultOf(answerTo) {
  const others = tellVm(powerLoss).filter(event => event.probe !== probe)
  const samples = every(500, powerLoss.until, t => ({ t, type: 'sample', probe, from: 'harness', ...answerTo(t) }))
  return check.judge(scenariosOf(inOrder([...others, ...samples]))[0])
}

const verdictOf = answerTo => resultOf(answerTo).verdict
const answered = tookMs => ({ value: { status: 200 }, tookMs })
const frozenFor = freezeMs => t => {
  const waitMs = t < faultT ? 0 : faultT + freezeMs - t
  return waitMs > timeoutMs ? { error: 'timeout', tookMs: timeoutMs } : answered(Math.max(9, waitMs))
}

test.each([
  [24_900, 'pass'],
  [25_800, 'unknown'],
  [27_000, 'fail'],
])('a freeze of %i ms: %s', (freezeMs, verdict) => {
  expect(verdictOf(frozenFor(freezeMs))).toBe(verdict)
})

test('a reset of the last slow request does not shorten the freeze', () => {
  const answerTo = t => {
    const answer = frozenFor(25_800)(t)
    return answer.tookMs > 900 && answer.tookMs < 1400 ? { error: 'reset', tookMs: answer.tookMs } : answer
  }
  expect(verdictOf(answerTo)).toBe('unknown')
})

test.each([
  [24_900, 'pass'],
  [25_600, 'unknown'],
])('a freeze of %i ms in which every slow request times out: %s', (freezeMs, verdict) => {
  const answerTo = t => {
    const answer = frozenFor(freezeMs)(t)
    return answer.tookMs > 900 ? { error: 'timeout', tookMs: timeoutMs } : answer
  }
  expect(verdictOf(answerTo)).toBe(verdict)
})

test('an unknown result gives the upper bound that exceeds the limit', () => {
  expect(resultOf(frozenFor(25_800)).why).toContain('an interruption of up to 25.81 s may have exceeded 25 s')
})

test('the usual latency of a server does not add to the time in which it refused requests', () => {
  const answerTo = t => (t > faultT && t < faultT + 24_900 ? { error: 'refused', tookMs: 1 } : answered(800))
  expect(verdictOf(answerTo)).toBe('pass')
})
