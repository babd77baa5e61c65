// The faults that need an Expressway's pages, its database or a restart keep the contract on its twin.
import { expect, onTestFinished, test } from 'vitest'
import { healRun } from '../../harness/leases/heal.ts'
import { Leases } from '../../harness/leases/lease.ts'
import { xmlAt } from '../../harness/systems/expressway/access/api.ts'
import { enforce } from '../../harness/systems/expressway/expectations/clustering.ts'
import {
  replaceCertificate,
  replaceCertificateKind,
  expectOwnCertificate,
} from '../../harness/systems/expressway/faults/replace-certificate.ts'
import { changeClustering, changeClusteringKind } from '../../harness/systems/expressway/faults/change-clustering.ts'
import { databaseDamaged, databaseDamagedKind } from '../../harness/systems/expressway/faults/database-damaged.ts'
import { databaseDestroyed, databaseDestroyedKind } from '../../harness/systems/expressway/faults/database-destroyed.ts'
import { newSoftware, newSoftwareKind } from '../../harness/systems/expressway/faults/new-software.ts'
import { restarted, restartedKind } from '../../harness/systems/expressway/faults/restarted.ts'
import type { ExpresswayTarget } from '../../harness/systems/expressway/target.ts'
import { accessTo, faultKinds } from '../../harness/systems/index.ts'
import { runFiles } from '../run-files.ts'
import { untilEnd } from '../until-end.ts'
import { contractOnCluster, nodes, target } from './cluster.ts'
import { reboot, rebootKindWith } from '../../harness/faults/node/reboot.ts'
import { expressway } from '../../harness/systems/expressway/system.ts'

const [primary = '', peer = ''] = nodes
const { upgrade } = target as ExpresswayTarget
if (!upgrade) throw new Error(`the target ${target.name} has no software package to upgrade with`)

test('a peer logs no failed request while it reboots', async () => {
  const access = accessTo(target)
  onTestFinished(() => access.close())
  const signal = untilEnd()
  const read = () => xmlAt('/Configuration/Alternates', { name: peer }, target as ExpresswayTarget, signal)
  const readUntilDown = async () => {
    for (;;) await read()
  }
  const leases = new Leases({ access, ...runFiles(), kinds: faultKinds })
  // After a restart, the database is the application that started last.
  await (await leases.inject(restarted(peer))).heal()
  await read()
  const readers = Promise.allSettled(Array.from({ length: 16 }, readUntilDown))
  await (await leases.inject(reboot(peer))).heal()
  await readers
  const { stdout } = await access.root(peer).run('grep -c "Request failed" /mnt/harddisk/log/developer_log', { signal })
  expect(stdout.trim()).toBe('0')
})
contractOnCluster({ title: 'TLS verification', kind: changeClusteringKind, fault: changeClustering(primary, enforce) })
contractOnCluster({
  title: 'an expired certificate',
  kind: replaceCertificateKind,
  fault: replaceCertificate(peer, 'expired'),
})
test('a peer that was restarted with an expired certificate gets its valid one back in use from the journal', async () => {
  const access = accessTo(target)
  onTestFinished(() => access.close())
  const healing = { access, ...runFiles(), kinds: faultKinds }
  const leases = new Leases(healing)
  await leases.inject(replaceCertificate(peer, 'expired'))
  await (await leases.inject(restarted(peer))).heal()
  const ownCertificate = (): Promise<void> => expectOwnCertificate(target as ExpresswayTarget, peer, untilEnd())
  await expect(ownCertificate()).rejects.toThrow('does not use the certificate')
  expect((await healRun({ ...healing, by: 'heal' })).left).toEqual([])
  await expect(ownCertificate()).resolves.toBeUndefined()
})
contractOnCluster({ title: 'by its console', kind: restartedKind, fault: restarted(peer) })
contractOnCluster({ title: 'by its console', kind: rebootKindWith(() => expressway.reboot), fault: reboot(peer) })
contractOnCluster({ title: 'as root', kind: databaseDamagedKind, fault: databaseDamaged(peer) })
// Healing undoes neither of these, so they come last.
contractOnCluster({ title: 'by its page', kind: newSoftwareKind, fault: newSoftware(primary, upgrade) })
contractOnCluster({ title: 'as root', kind: databaseDestroyedKind, fault: databaseDestroyed(peer) })
