// Where nodes keep their new version only the first scenario of a run can upgrade them.
import { expect, test } from 'vitest'
import { catalogue, type CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { resultIfNotStarted } from '../../../app/scenario/may-begin.ts'
import type { Session } from '../../../app/scenario/session.ts'
import { upgrade, upgradeKind } from '../../../harness/faults/node/upgrade.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { complete, podKeysFor } from '../catalogue/target-for.ts'
import { untilEnd } from '../../until-end.ts'

test('a second upgrade is skipped where there is no way back from the first', async () => {
  const { journal, history, folder } = runFiles()
  const how = { command: `echo 2 >${folder}/version`, version: `cat ${folder}/version || echo 1` }
  const kept = { ...complete, upgrade: { ...how, forGood: true as const } }
  // The target's nodes are containers.
  const scenarios = (await catalogue()).filter(
    ({ system, destroys, needs }) => system === complete.system && !destroys && !needs.includes('own-kernel'),
  )
  const skipped = async (target: typeof complete): Promise<string[]> => {
    const sessionFor = (scenario: CatalogueEntry): Session =>
      ({ context: { target: { ...target, ...podKeysFor(scenario) } }, interrupted: untilEnd(), journal }) as never
    const all = await Promise.all(
      scenarios.map(async scenario => [scenario.id, await resultIfNotStarted(scenario, sessionFor(scenario))] as const),
    )
    return all.flatMap(([id, result]) => (result === undefined ? [] : [`${id}: ${result.why}`]))
  }
  expect(await skipped(kept)).toEqual([])

  const access = new MemoryCluster({ root: localShell, target: kept })
  const lease = await new Leases({ access, journal, history, kinds: { upgrade: upgradeKind } }).inject(
    upgrade('n1', kept.upgrade),
  )
  await lease.heal()
  const why = 'an earlier scenario upgraded the nodes irreversibly'
  expect(await skipped(kept)).toEqual([`any/loss-during-an-upgrade: ${why}`, `any/upgrade: ${why}`])
  expect(await skipped(complete)).toEqual([])
})
