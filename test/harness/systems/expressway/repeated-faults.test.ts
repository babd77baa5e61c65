// An alarm may outlast a peer's return by a replication cycle. The probes must see it clear before the next fault.
import { describe, expect, test } from 'vitest'
import { unseenMs } from '../../../../harness/systems/expressway/expectations/following.ts'
import { milliseconds } from '../../../../harness/time/duration.ts'
import powerLosses from '../../../../scenarios/expressway/power-losses-in-a-row.ts'
import rollingRestart from '../../../../scenarios/expressway/restart-in-order.ts'

const nothing = async () => {}

/** For how long the subordinate had been without an alarm at the second fault, on a simulated clock. */
function healthyMsIn(scenario, alarmMs) {
  const { promise, resolve, reject } = Promise.withResolvers()
  let sinceHeal
  const inject = async () => {
    if (sinceHeal !== undefined) resolve(sinceHeal - alarmMs)
    return { heal: async () => void (sinceHeal = 0), [Symbol.dispose]() {} }
  }
  const cluster = { nodes: ['a', 'b'], target: { nodes: [] }, inject }
  const story = { stage() {}, pause: async (_title, length) => void (sinceHeal += milliseconds(length)) }
  const expressway = {
    cluster,
    story,
    timeouts: {},
    roles: async () => ({ primary: 'a', others: ['b'], lastPeer: 'b' }),
    async expectAlarms(nodes, ids) {
      if (ids.length > 0 || !nodes.includes('b')) return
      if (alarmMs === Infinity) throw new Error('the alarm stays')
      sinceHeal = Math.max(sinceHeal, alarmMs)
    },
    bySurface: nothing,
    answers: nothing,
    change: nothing,
  }
  scenario.body({ expressway, cluster, story, stage() {} }).catch(reject)
  return promise
}

describe.each([
  ['a rolling restart', rollingRestart],
  ['a series of power losses', powerLosses],
])('%s', (_, scenario) => {
  test('waits for an alarm that lasts a minute', async () => {
    expect(await healthyMsIn(scenario, 60_000)).toBeGreaterThanOrEqual(unseenMs)
  })

  test('fails before the next fault if the alarm stays', async () => {
    await expect(healthyMsIn(scenario, Infinity)).rejects.toThrow('the alarm stays')
  })
})
