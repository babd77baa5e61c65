// Which readings one scenario hands to the next as its baseline.
import { expect, test } from 'vitest'
import type { Around } from '../../../app/scenario/participant.ts'
import { snapshotsAfter } from '../../../app/scenario/table-participants.ts'
import { untilEnd } from '../../until-end.ts'

const same = [
  { reading: 'licences', facts: {} },
  { reading: 'network', facts: { link: 'up' } },
  { reading: 'security', facts: { name: 'vip' } },
]

test.for<[string[], string[]]>([
  [[], ['licences', 'network', 'security']],
  [['^licences: ', ': name$'], ['network']],
])('a reading that the scenario may change is not kept: %j', async ([facts, kept]) => {
  const around = {
    scenario: { changes: facts.map(fact => ({ fact, why: 'on purpose' })) },
    session: {},
    snapshots: { keepAheadIf: () => undefined, after: async () => same },
  } as unknown as Around
  const ending = { healed: true, finished: true, decided: false, signal: untilEnd() }
  await snapshotsAfter(around, { testData: false }).stop?.(ending)
  expect(around.session.unchanged?.map(({ reading }) => reading)).toEqual(kept)
})
