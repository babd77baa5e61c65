// Which readings the next scenario gets as its baseline.
import { expect, test } from 'vitest'
import type { Around } from '../../../app/scenario/participant.ts'
import { StateSnapshots } from '../../../app/scenario/state-snapshots.ts'
import { snapshotsAfter } from '../../../app/scenario/table-participants.ts'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun } from './scripted-run.ts'

const shown = { licences: {}, network: { link: 'up' }, security: { name: 'vip' } }

async function keptAfter(changes: string[]) {
  simulateTime()
  const { session, signal } = scriptedRun({ 0: 'Pss' })
  const snapshots = new StateSnapshots({
    history: session.history,
    twin: true,
    mayDiffer: [],
    table: Object.keys(shown).map(name => ({ name, called: name })),
    async read(entries, found) {
      for (const { name, called } of entries) {
        found({ reading: name, called, source: 'its manual', told: '', facts: shown[name] })
      }
    },
  })
  const scenario = { changes: changes.map(fact => ({ fact, why: 'on purpose' })) }
  const around = { scenario, session, snapshots } as Around
  const participant = snapshotsAfter(around, { testData: false })
  await snapshots.before(signal)
  await participant.stop?.({ healed: true, finished: true, decided: false, signal })
  return session.unchanged?.map(({ reading }) => reading)
}

test.for([
  [[], Object.keys(shown)],
  [['^licences: ', ': name$'], ['network']],
])('if the scenario may change %j, it keeps %j', async ([changes = [], kept]) => {
  expect(await keptAfter(changes)).toEqual(kept)
})
