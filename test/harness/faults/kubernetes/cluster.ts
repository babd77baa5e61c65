// Three members behind the mock kubectl. db-0 can be removed, and its worker cordoned and powered off.
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Access } from '../../../../harness/access.ts'
import { powerOfPods } from '../../../../harness/access/kubernetes/power.ts'
import type { Pod } from '../../../../harness/kubernetes/objects.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import { faultKinds } from '../../../../harness/systems/index.ts'
import type { Target } from '../../../../harness/target/target.ts'
import { runFiles } from '../../../run-files.ts'
import { fakeKubectl, fakePod } from '../../kubernetes/fake-kubectl.ts'

export type PodChanges = Parameters<typeof fakePod>[1]

export const ownedBy = (kind: string) => ({ ownerReferences: [{ kind, name: 'db', uid: 'owner', controller: true }] })

export function podCluster(changes: PodChanges = {}, strangers: Pod[] = []) {
  const own = fakePod('db-0', changes)
  const kubectl = fakeKubectl([own, fakePod('db-1'), fakePod('db-2')])
  const { on, folder } = kubectl
  const off = `${folder}/$HAYWIRE_NODE.off`
  const status = `[ -e ${off} ] && echo off || echo on`
  const target = {
    ...kubectl.target,
    system: 'described',
    kubernetes: { ...kubectl.access, workers: ['worker-0', 'worker-1'] },
    power: { driver: 'commands', off: `: >${off}`, on: `rm -f ${off}`, status },
  } as Target
  const access = { target, ...powerOfPods({ target } as Access), knock: async () => 'accepts' } as unknown as Access
  const setWorker = (parts: { metadata?: object; spec?: object; status?: object }): void => {
    const worker = {
      metadata: { name: 'worker-0', resourceVersion: '7', ...parts.metadata },
      spec: { ...parts.spec },
      status: { conditions: [{ type: 'Ready', status: 'True' }], ...parts.status },
    }
    writeFileSync(join(folder, 'worker'), JSON.stringify(worker))
  }
  setWorker({})
  on('/nodes/worker-0', { script: 'cat "$here/worker"' })
  on('patch node/worker-0', { script: 'printf %s "${4#--patch=}" >"$here/worker"' })
  on('/log?', { script: '[ ! -e "$here/worker-0.off" ]' })
  on('fieldSelector=spec.nodeName', { json: { items: [...strangers, own] } })
  on('fieldSelector=metadata.name', { json: { items: [fakePod('db-0', { metadata: { uid: 'replacement' } })] } })
  on('--filename=-', { stdout: '' })
  const parts = { ...runFiles(), access, kinds: faultKinds }
  return {
    ...kubectl,
    parts,
    setWorker,
    leases: new Leases(parts),
    changes: () => kubectl.calls().filter(call => /^(?:delete|create|patch) /.test(call)),
    isOff: (worker: string) => existsSync(join(folder, `${worker}.off`)),
  }
}
