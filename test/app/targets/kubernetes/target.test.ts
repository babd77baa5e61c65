// A target with `kubernetes`: its mistakes, its rights, the commands that only read, and its attachment.
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { parse, parseAllDocuments, stringify } from 'yaml'
import { lackingFor } from '../../../../app/catalogue/capabilities.ts'
import { checkCommand } from '../../../../app/cli/target/check.ts'
import { newCommand } from '../../../../app/cli/target/new.ts'
import { showCommand } from '../../../../app/cli/target/show.ts'
import {
  attachmentOf,
  attachmentsFolder,
  beginAttachment,
  release,
} from '../../../../app/targets/containers/attachment.ts'
import { readyForHealing } from '../../../../app/targets/containers/heal-containers.ts'
import { surveyed } from '../../../../app/targets/kubernetes/survey.ts'
import { readTargetFile, readTargetName } from '../../../../app/targets/target-file.ts'
import { rightsFor } from '../../../../harness/kubernetes/rights.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import { withPrograms, basicNft } from '../../../../app/targets/inspect-as-root.ts'
import { isolate } from '../../../../harness/faults/network/isolate.ts'
import { partitionFromPeers } from '../../../../harness/systems/generic/quorum/partition-from-peers.ts'
import { hazardOf } from '../../../../harness/systems/hazards.ts'
import { faultKinds } from '../../../../harness/systems/index.ts'
import { kindsForPods } from '../../../../harness/target/pod-faults.ts'
import { fakeKubectl, fakePod, type FakeKubectl } from '../../../harness/kubernetes/fake-kubectl.ts'
import { ran } from '../../../reports/verdict/commands.ts'
import { runFiles } from '../../../run-files.ts'
import { healWorkers } from '../../../../app/targets/kubernetes/heal-workers.ts'
import type { FaultKind, Proof } from '../../../../harness/fault.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'

afterEach(() => vi.unstubAllEnvs())

const place = { context: 'test', namespace: 'db', selector: 'app=db' }
const allRights = Object.values(rightsFor).flat()
const changes = (calls: string[]): string[] => calls.filter(call => !/^get |--dry-run=server$|\.allowed/.test(call))

function cluster(keys: object = {}, denied = ''): FakeKubectl & { file: string } {
  const spec = { containers: [{ name: 'db', image: 'patroni' }] }
  const fake = fakeKubectl(['db-0', 'db-1'].map(name => fakePod(name, { spec })))
  fake.on('/pods$', { script: 'cat "$here/pods"' })
  fake.on('.allowed', { stdout: allRights.map(({ resource }) => resource !== denied).join(' ') })
  fake.on('--dry-run=server', { stdout: '' })
  vi.stubEnv('XDG_STATE_HOME', fake.folder)
  const file = join(fake.folder, 'db.yaml')
  writeFileSync(file, stringify({ name: 'db', extends: 'patroni', kubernetes: place, ...keys }))
  return { ...fake, file }
}

test.for([
  ['context', undefined],
  ['context', ''],
  ['namespace', '../x'],
  ['selector', ''],
  ['selector', 'app!=web,!job,tier notin (a, b, c)'],
] as const)('%s: %j is refused before kubectl runs', ([key, value]) => {
  const { file, calls } = cluster({ kubernetes: { ...place, [key]: value } })
  expect(() => readTargetFile(file)).toThrow(`kubernetes.${key}: `)
  expect(calls()).toEqual([])
})

test.for([{ app: 'db' }, 'app: db'])('the selector %j, copied from a manifest, is told the right form', selector => {
  expect(() => readTargetFile(cluster({ kubernetes: { ...place, selector } }).file)).toThrow('as for `kubectl -l`')
})

test.for([
  [{ extends: 'etcd' }, 75_000],
  [{ extends: 'patroni' }, 90_000],
  [{ extends: 'etcd', limits: { outage: '5s' } }, 5000],
] as const)("a preset's outage limit leaves Kubernetes time to notice a lost worker: %j", ([keys, ms]) => {
  expect(readTargetFile(cluster(keys).file).bounds.outageMs).toBe(ms)
})

test('a preset cannot name a cluster', () => {
  const { file, folder, calls } = cluster({ extends: './preset.yaml', kubernetes: undefined })
  writeFileSync(join(folder, 'preset.yaml'), stringify({ extends: 'patroni', kubernetes: place }))
  expect(() => readTargetFile(file)).toThrow('belongs in the target file')
  expect(calls()).toEqual([])
})

test.for([
  ['error: context "test" does not exist', 'your kubeconfig has no context test'],
  ['error: You must be logged in to the server (Unauthorized)', 'has expired. Log in again'],
  ['Unable to connect to the server: getting credentials: exec: failed', 'has expired. Log in again'],
])('explains "%s"', ([error, why]) => {
  const { file, on } = cluster()
  on('get', { error })
  expect(() => readTargetFile(file)).toThrow(why)
})

test('without kubectl, only the name can be read', () => {
  const { file } = cluster({ extends: undefined, system: 'generic' })
  vi.stubEnv('PATH', '/nowhere')
  expect(() => readTargetFile(file)).toThrow('kubectl cannot be started')
  expect(readTargetName(file)).toBe('db')
})

test('a selector must match the whole StatefulSet', async () => {
  const { file, on } = cluster()
  on('/pods$', { json: { items: [fakePod('db-2')] } })
  await expect(surveyed(readTargetFile(file))).rejects.toThrow('leaves out db-2 of the StatefulSet db')
})

test('a missing right and Pod Security become reasons to skip', async () => {
  const { file, on } = cluster({}, 'pods/eviction')
  on('patch', { error: 'Error from server (Forbidden): pods "db-0" is forbidden: violates PodSecurity' })
  const target = await surveyed(readTargetFile(file))
  expect(target.kubernetes?.lacks).toEqual({
    sidecar: 'violates PodSecurity',
    evict: 'the context test may not create pods/eviction in the namespace db',
    drain: 'the context test may not create pods/eviction cluster-wide',
  })
  const why = lackingFor(target, { needs: ['root-shell', 'firewall'] })
  expect(why).toBe('the target db has no sidecars (violates PodSecurity)')
})

test('no run is possible without exec', async () => {
  await expect(surveyed(readTargetFile(cluster({}, 'pods/exec').file))).rejects.toThrow('may not create pods/exec')
})

test('the shipped roles grant every right', () => {
  const [role, clusterRole] = parseAllDocuments(readFileSync('examples/kubernetes/role.yaml', 'utf8')).map(
    document => (document.toJS() as { rules: { resources: string[]; verbs: string[] }[] }).rules,
  )
  const lacking = allRights.filter(
    ({ verb, resource, clusterWide }) =>
      !(clusterWide ? clusterRole : role).some(rule => rule.resources.includes(resource) && rule.verbs.includes(verb)),
  )
  expect(lacking).toEqual([])
})

test.for([
  { name: 'show', command: showCommand, flags: [], code: 0 },
  { name: 'check without consent', command: checkCommand, flags: ['--yes', 'other'], code: 2 },
])('target $name says what it would touch, and changes nothing', async ({ command, flags, code }) => {
  const { file, calls } = cluster()
  const result = await ran(command(), file, ...flags)
  expect(result.stdout).toContain('touches: the pods with app=db: db-0, db-1')
  expect([result.code, changes(calls())]).toEqual([code, []])
})

test('target new recognizes the software, and changes nothing', async () => {
  const { file, calls } = cluster()
  rmSync(file)
  await ran(newCommand(), file, '--yes', ...Object.entries(place).map(([key, value]) => `--${key}=${value}`))
  expect(parse(readFileSync(file, 'utf8'))).toEqual({ name: 'db', extends: 'patroni', kubernetes: place })
  expect(changes(calls())).toEqual([])
})

test('a pod is not rebooted', () => {
  const fault = { kind: 'graceful-reboot', node: 'db-0', parameters: {}, title: 'reboot' }
  expect(hazardOf(fault, fakeKubectl().target)).toContain('use `delete-pod`')
})

test.for(['clock-jump', 'kernel-crash', 'shut-down', 'disk-traffic', 'less-memory', 'freeze-node', 'link-down'])(
  '%s is skipped on a pod, and refused if a scenario injects it anyway',
  async kind => {
    const { target } = fakeKubectl()
    const fault = { kind, node: 'db-0', parameters: {}, title: kind }
    const kinds = { [kind]: { ...faultKinds[kind], drops: undefined } }
    const leases = new Leases({ access: { target } as never, ...runFiles(), kinds })
    expect(hazardOf(fault, target)).toContain('meant for a machine')
    await expect(leases.inject(fault)).rejects.toThrow('meant for a machine')
  },
)

test('every kind that is allowed on pods exists', () => {
  expect(kindsForPods.filter(kind => !(kind in faultKinds))).toEqual([])
})

test('two targets cannot attach to the same pod', () => {
  cluster()
  beginAttachment('a', { kubernetes: place, pods: ['db-0'] })
  beginAttachment('b', { kubernetes: place, pods: ['web-0'] })
  expect(() => beginAttachment('c', { kubernetes: place, pods: ['db-0'] })).toThrow('the cluster a is in use')
  expect(attachmentOf('c')).toBeUndefined()
})

test('another cluster is not healed, and deleting the attachment gives up the old one', async () => {
  const { target, calls } = cluster()
  const kubernetes = { ...place, namespaceUid: 'earlier' }
  const attachment = beginAttachment('db', { kubernetes, pods: [] })
  const stored = { ...target, kubernetes: { ...kubernetes, attachment: attachment.id } }
  await expect(readyForHealing(stored)).rejects.toThrow('now leads to another cluster')
  await expect(release(attachment)).rejects.toThrow('now leads to another cluster')
  rmSync(join(attachmentsFolder(), 'db.json'))
  expect([await readyForHealing(stored), changes(calls())]).toEqual([false, []])
})

test('without its namespace, a worker is still powered on, and a cordon is reported', async () => {
  const proof = async (): Promise<Proof> => ({ proven: true, evidence: 'seen' })
  const heal = vi.fn<FaultKind['heal']>()
  const stages = { prepare: undefined, inject: vi.fn<FaultKind['inject']>(), prove: proof, heal, proveHealed: proof }
  const kinds = Object.fromEntries(
    ['power-off', 'drain-worker'].map(name => [name, { ...faultKinds[name], ...stages }]),
  )
  const parts = { access: new MemoryCluster(), ...runFiles(), kinds }
  const leases = new Leases(parts)
  for (const [index, kind] of Object.keys(kinds).entries())
    await leases.inject({
      kind,
      node: parts.access.target.nodes[index].name,
      parameters: { worker: `w${index}` },
      title: kind,
    })
  const { left } = await healWorkers({ ...parts, by: 'heal' })
  expect(heal.mock.calls.map(([parameters]) => parameters)).toEqual([{ worker: 'w0' }])
  expect(left).toEqual([expect.stringContaining('kubectl uncordon w1')])
})

test('an old kubectl is named as the reason for having no sidecars', async () => {
  const { file, on } = cluster()
  on('--subresource', {
    error: 'error: invalid subresource value: "ephemeralcontainers". Must be one of [status scale]',
  })
  expect((await surveyed(readTargetFile(file))).kubernetes?.lacks).toEqual({
    sidecar: 'sidecars need kubectl 1.32 or newer',
  })
})

test.for([
  [{ app: 'db' }, 'pass for a member, because they match app=db'],
  [{ app: 'web', team: 'a' }, 'would make the Service web send connections to the client pod'],
] as const)('the client pod cannot have the labels %j', async ([labels, why]) => {
  const { file, on } = cluster({ kubernetes: { ...place, clientPod: { labels } } })
  on('get services', { json: { items: [{ metadata: { name: 'web' }, spec: { selector: { app: 'web' } } }] } })
  await expect(surveyed(readTargetFile(file))).rejects.toThrow(why)
})

test.for([
  ['postgres', ['StatefulSet'], 8000, 'db-1'],
  ['patroni', ['StatefulSet'], 8000, 'db-1, TCP 2181/2379/8500/443/6443/8443'],
  ['postgres', ['StatefulSet', 'Cluster'], 8000, 'db-1, TCP ≠ 5432/8000/9000'],
  ['postgres', ['Cluster'], 8000, 'db-1, TCP ≠ 5432/9000'],
  ['postgres', ['Cluster'], 9000, 'db-1, TCP ≠ 5432'],
  ['postgres', ['Cluster'], 5432, 'db-1, TCP ≠ 5432/9000'],
] as const)('%s, owned by %j and ready at port %d, loses %s', async ([preset, [kind, ...above], port, lost]) => {
  const { file, on, put } = cluster({ extends: preset })
  on('/statefulsets/db$', { json: { metadata: { ownerReferences: above.map(owner => ({ kind: owner })) } } })
  on('/api$', { json: { serverAddressByClientCIDRs: [{ serverAddress: '192.0.2.1:8443' }] } })
  const metadata = { ownerReferences: [{ kind, name: 'db', uid: 'db', controller: true }] }
  const containers = [
    {
      name: 'db',
      image: 'postgres',
      readinessProbe: { httpGet: { port } },
      livenessProbe: { tcpSocket: { port: 9000 } },
    },
  ]
  for (const name of ['db-0', 'db-1']) put(fakePod(name, { metadata, spec: { containers } }))
  const [{ title }] = partitionFromPeers('db-0', ['db-1'], await surveyed(readTargetFile(file)))
  expect(title).toBe(`drop packets from ${lost} to db-0`)
})

test.for([
  [{ error: 'Error from server (Forbidden)' }, 'the StatefulSet db cannot be read'],
  [{ json: { metadata: { ownerReferences: [{}] } } }, "no endpoint or Service names the clients' port"],
] as const)('an operator that a partition may miss is not checked: %j', async ([reply, why]) => {
  const { file, on } = cluster({ extends: 'postgres' })
  on('/statefulsets/db$', reply)
  const { untested } = await surveyed(await surveyed({ ...readTargetFile(file), doors: {} }))
  expect(untested).toEqual([{ id: 'operator', why: `a partition does not cut off an operator, because ${why}` }])
})

test('without the egress hook, pods can still be partitioned from each other', () => {
  const target = withPrograms(readTargetFile(cluster().file), [basicNft])
  const [fault] = partitionFromPeers('db-0', ['db-1'], target)
  expect(hazardOf(fault, target)).toBeUndefined()
  expect(JSON.stringify(faultKinds.isolate.plan?.(fault.parameters, 'db-0', target)).match(/hook \w+/g)).toEqual([
    'hook ingress',
  ])
  expect(hazardOf(isolate('db-0'), target)).toContain('needs Linux 5.16 on the workers')
})
