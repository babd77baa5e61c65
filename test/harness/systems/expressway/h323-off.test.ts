// How long the H.323 scenario waits for a subordinate, on a simulated clock.
import { expect, test } from 'vitest'
import { milliseconds } from '../../../../harness/time/duration.ts'
import h323Off from '../../../../scenarios/expressway/h323-off.ts'

const timeouts = { copy: '15s', healthy: '25s', endpoints: '15s' }
const nothing = async () => {}

function runWith({ replicationMs, alarmMs }) {
  let sinceChange = 0
  const changed = async () => void (sinceChange = 0)
  const waitFor = async (what, dueMs, within) => {
    if (dueMs > sinceChange + milliseconds(within)) throw new Error(`${what} is late`)
    sinceChange = Math.max(sinceChange, dueMs)
  }
  const cluster = { nodes: ['a', 'b'], inject: async () => ({ hold: nothing, heal: changed, [Symbol.dispose]() {} }) }
  const story = { expect: nothing }
  const expressway = {
    cluster,
    story,
    timeouts,
    roles: async () => ({ primary: 'a', others: ['b'] }),
    bySurface: (_nodes, { within }) => waitFor('the setting', replicationMs, within),
    expectAlarms: (_nodes, _ids, { within = timeouts.healthy }) =>
      waitFor('the alarm', replicationMs + alarmMs, within),
    change: nothing,
    expectToLack: nothing,
  }
  return h323Off.body({ expressway, cluster, story })
}

test('a subordinate has time for its alarm, even if the setting has just missed a replication cycle', async () => {
  await expect(runWith({ replicationMs: 14_000, alarmMs: 5000 })).resolves.toBeUndefined()
})

test.each([
  ['the setting', { replicationMs: 16_000, alarmMs: 0 }],
  ['the alarm', { replicationMs: 0, alarmMs: 16_000 }],
])('the scenario fails if %s is late', async (what, delays) => {
  await expect(runWith(delays)).rejects.toThrow(`${what} is late`)
})
