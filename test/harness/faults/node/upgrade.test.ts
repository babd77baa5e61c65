// Upgrades keep the contract of all faults, and whatever becomes of them a node gets its former version back: here it is a
// word in a file of this very host.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test } from 'vitest'
import { restoreVersion, restoreVersionKind } from '../../../../harness/faults/node/restore-version.ts'
import { downgrade, upgrade, upgradeKind, upgradeLimitMs } from '../../../../harness/faults/node/upgrade.ts'
import { healRun } from '../../../../harness/leases/heal.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'
import { limitThatPasses, until } from '../../../until-end.ts'
import { faultContract } from '../contract.ts'

const node = 'primary-node'
/** What the node ran each time that the cluster was waited for. */
const waited: string[] = []
const former = restoreVersionKind(async () => void waited.push(runs()))
const kinds = { [upgradeKind.name]: upgradeKind, [former.name]: former }
const access = new MemoryCluster({ root: localShell })
const folder = mkdtempSync(join(tmpdir(), 'haywire-upgrade-'))
afterAll(() => rmSync(folder, { recursive: true }))
const installed = join(folder, 'installed')
const runs = (): string => readFileSync(installed, 'utf8').trim()
const how = {
  command: `echo "2 on $HAYWIRE_NODE" >${installed}`,
  version: `cat ${installed}; echo 'a warning' >&2`,
  back: `echo 1 >${installed}`,
}
const here = { here: how.command, folder }
beforeEach(() => writeFileSync(installed, '1\n'))

faultContract({
  title: 'on this host, in place of the node',
  kind: restoreVersionKind(() => Promise.resolve()),
  open: async () => ({ access, fault: restoreVersion(node, how) }),
})
for (const [title, command] of [
  ['by a command on the node', how.command],
  ['by a command of this host', here],
] as const)
  faultContract({
    title,
    kind: upgradeKind,
    open: async () => {
      writeFileSync(installed, '1\n')
      return { access, fault: upgrade(node, { ...how, command }) }
    },
  })

test('both versions are told, and the former one comes back', async () => {
  const files = runFiles()
  const leases = new Leases({ access, ...files, kinds })
  const noted = await leases.inject(restoreVersion(node, how))
  await (await leases.inject(upgrade(node, { ...how, command: here }))).heal()
  expect(runs()).toBe(`2 on ${node}`)
  await (await leases.inject(downgrade(node, how))).heal()
  expect(runs()).toBe('1')
  await noted.heal()
  const proofs = files.faults().flatMap(({ phase, detail }) => (/proven/.test(phase) ? [detail] : []))
  expect(proofs).toEqual([
    `${node} runs 1`,
    `it runs 2 on ${node}; before: 1`,
    `${node} runs 2 on ${node}`,
    `it runs 1; before: 2 on ${node}`,
    `${node} runs 1`,
    `${node} runs 1 again`,
  ])
})

test('another process waits for an upgrade that is under way, and then brings the former version back', async () => {
  const files = runFiles()
  const leases = new Leases({ access, ...files, kinds })
  await leases.inject(restoreVersion(node, how))
  const goOn = join(folder, 'go-on')
  const begun = join(folder, 'begun')
  const slow = `touch ${begun}; until [ -e ${goOn} ]; do sleep 0.01; done; ${how.command}`
  const upgrading = leases.inject(upgrade(node, { ...how, command: slow }))
  await until(() => existsSync(begun))
  const healing = healRun({ access, ...files, kinds, by: 'heal' })
  await until(() => files.journal.read().leases.some(({ phase, healer }) => phase === 'healing' && healer === 'heal'))
  expect(runs()).toBe('1')
  writeFileSync(goOn, '')
  expect((await healing).left).toEqual([])
  await upgrading.catch(() => undefined)
  expect(runs()).toBe('1')
})

test('the cluster has time to become healthy before a node is rolled back, and healing has time for both', async () => {
  waited.length = 0
  const leases = new Leases({ access, ...runFiles(), kinds })
  await (await leases.inject(restoreVersion(node, how))).heal()
  expect(waited).toEqual([])
  await leases.inject(restoreVersion(node, how))
  await leases.inject(upgrade(node, how))
  expect(leases.healingLimitMs).toBeGreaterThan(2 * upgradeLimitMs)
  expect((await leases.healAll()).left).toEqual([])
  expect([waited, runs()]).toEqual([[`2 on ${node}`], '1'])
})

test('a command that fails leaves nothing to conclude, and neither does one that installs nothing', async () => {
  const leases = new Leases({ access, ...runFiles(), kinds })
  await expect(leases.inject(upgrade(node, { ...how, command: 'echo no room >&2; exit 3' }))).rejects.toThrow(
    '`upgrade.command` on primary-node exited with 3: no room',
  )
  const limit = limitThatPasses(60_000)
  const looks = join(folder, 'looks')
  const watched = { ...how, command: ':', version: `echo >>${looks}; ${how.version}` }
  const nothing = leases.inject(upgrade(node, watched)).catch((error: Error) => error.message)
  // Once before it, and then until the limit.
  await until(() => existsSync(looks) && readFileSync(looks, 'utf8').length > 2)
  limit.now()
  expect(await nothing).toContain('it runs 1, as before')
})
