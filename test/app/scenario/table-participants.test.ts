// When the table is read after the recovery, and which readings the next scenario gets as its baseline.
import { expect, test } from 'vitest'
import type { Around } from '../../../app/scenario/participant.ts'
import { StateSnapshots } from '../../../app/scenario/state-snapshots.ts'
import { snapshotsAfter } from '../../../app/scenario/table-participants.ts'
import { Journal } from '../../../harness/leases/journal.ts'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun } from './scripted-run.ts'

const shown = { licences: {}, network: { link: 'up' }, security: { name: 'vip' } }

async function recovered({ changes = [] as string[], strict = false, makesData = false }) {
  simulateTime()
  const { session, live, signal } = scriptedRun({ 0: 'Pss' }, { strict })
  session.journal = new Journal(`${session.context.historyPath}.journal`)
  if (makesData) session.journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: 'hw-1' })
  let stage = 'before'
  const readAt = new Set<string>()
  const snapshots = new StateSnapshots({
    history: session.history,
    twin: true,
    mayDiffer: [],
    isSameSince: () => true,
    table: Object.keys(shown).map(name => ({ name, called: name })),
    async read(entries, found) {
      for (const { name, called } of entries) {
        readAt.add(stage)
        found({ reading: name, called, source: 'its manual', told: '', facts: shown[name] })
      }
    },
  })
  const scenario = { changes: changes.map(fact => ({ fact, why: 'on purpose' })) }
  const around = { scenario, session, live, snapshots, recovery: {} } as Around
  const participant = snapshotsAfter(around, { testData: false })
  await participant.start?.(signal)
  await snapshots.before(signal)
  stage = 'watch'
  await around.recovery.ahead?.read(signal)
  stage = 'end'
  await participant.stop?.({ healed: true, finished: true, decided: false, signal })
  return { readAt: [...readAt], kept: session.unchanged?.map(({ reading }) => reading) }
}

test.for([
  [{}, 'watch'],
  [{ strict: true }, 'end'],
  [{ makesData: true }, 'end'],
] as const)('with %j, the last reading is at the %s', async ([options, stage]) => {
  expect(await recovered(options)).toEqual({ readAt: ['before', stage], kept: Object.keys(shown) })
})

test('a reading that the scenario may change is not kept', async () => {
  expect((await recovered({ changes: ['^licences: ', ': name$'] })).kept).toEqual(['network'])
})
