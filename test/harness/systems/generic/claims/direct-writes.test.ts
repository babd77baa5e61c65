// How many writes the nodes that claim a role get in 20 s.
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { DirectWrites } from '../../../../../harness/systems/generic/claims/direct-writes.ts'
import { startClock } from '../../../../../harness/time/clock.ts'
import { simulateTime } from '../../../../until-end.ts'

test.for([
  ['both commit, which is soon proven', { successors: ['a'], commits: true, shards: 1 }, 5],
  ['two successors commit, each for its own service', { successors: ['a', 'b'], commits: false, shards: 1 }, 50],
  ['it may refuse the keys of other shards', { successors: ['a'], commits: false, shards: 4 }, 200],
] as const)('the writes to a deposed primary if %s', async ([, { successors, commits, shards }, expected]) => {
  simulateTime()
  const asked = []
  const writeTo = async node => {
    asked.push(node)
    return node === 'old' ? commits : node !== undefined
  }
  const writes = new DirectWrites(writeTo, startClock(), shards)
  for (let look = 0; look < 200; look += 1) {
    writes.ask({ rivals: successors.map(successor => ['old', successor]), partitioned: ['old'], intact: [] })
    await pause(100)
  }
  expect(asked.filter(node => node === 'old')).toHaveLength(expected)
})
