// Which of a selector's pods become nodes, and which selections are refused.
import { expect, test } from 'vitest'
import { chooseMembers } from '../../../../app/targets/kubernetes/choose-members.ts'
import type { Pod, PodContainer } from '../../../../harness/kubernetes/objects.ts'
import { fakePod } from '../../../harness/kubernetes/fake-kubectl.ts'

const access = { context: 'test', namespace: 'db', selector: 'app=db' }

function workload(name: string, length: number, { kind = 'StatefulSet', image = 'db:1', instance = '' } = {}): Pod[] {
  const metadata = {
    generateName: `${name}-`,
    ownerReferences: [{ kind, name, uid: name, controller: true }],
    ...(instance && { labels: { 'app.kubernetes.io/instance': instance } }),
  }
  const spec = { containers: [{ name: 'db', image }] }
  return Array.from({ length }, (_, index) => fakePod(`${name}-${index}`, { metadata, spec }))
}

const backups = workload('backup', 1, { kind: 'Job' })
const evicted = workload('old', 1, { kind: 'ReplicaSet' }).map((pod): Pod => ({ ...pod, status: { phase: 'Failed' } }))

test.for<[string, Pod[][], string]>([
  ['Jobs and ended pods are ignored', [backups, evicted, workload('a', 2)], 'a-0 a-1'],
  ['a primary may have its own workload', [workload('a', 1), workload('b', 2, { image: 'db:2' })], 'a-0 b-0 b-1'],
  ['one instance may span workloads', ['a', 'b'].map(name => workload(name, 2, { instance: 'x' })), 'a-0 a-1 b-0 b-1'],
])('%s', ([, pods, names]) => {
  expect(chooseMembers(pods.flat(), access).map(({ name }) => name)).toEqual(names.split(' '))
})

test.for<[string, Pod[][], string]>([
  ['no match', [], 'matches no pod in the namespace db'],
  ['only a Job', [backups], 'matches only Jobs and ended pods'],
  ['too many', [workload('a', 16)], 'matches 16 pods, and the limit is 15'],
  ['two clusters', [workload('a', 2), workload('b', 2)], 'unrelated workloads: StatefulSet a, StatefulSet b'],
  ['two instances', ['a', 'b'].map(name => workload(name, 1, { instance: name })), 'unrelated workloads'],
  ['other software', [workload('a', 3), workload('b', 1, { image: 'proxy' })], 'unrelated workloads'],
  ['hostNetwork', [[fakePod('db-0'), fakePod('db-1', { spec: { hostNetwork: true } })]], 'db-1 has hostNetwork'],
  ['hostPID', [[fakePod('db-0', { spec: { hostPID: true } })]], 'db-0 has hostPID'],
])('refuses %s', ([, pods, why]) => {
  expect(() => chooseMembers(pods.flat(), access)).toThrow(why)
})

test('the container is the named one, else the recognized one, else the default one', () => {
  const containers: PodContainer[] = [
    { name: 'db-exporter', image: 'db-exporter' },
    { name: 'server', image: 'db' },
    { name: 'mesh', image: 'mesh' },
  ]
  const annotations = { 'kubectl.kubernetes.io/default-container': 'mesh' }
  const pods = [fakePod('db-0', { spec: { containers }, metadata: { annotations } })]
  const chosen = (container?: string, recognize?: string): unknown =>
    chooseMembers(pods, { ...access, container }, recognize)[0].pod?.container
  expect([chosen('db-exporter', 'db'), chosen(undefined, 'db'), chosen()]).toEqual(['db-exporter', 'server', 'mesh'])
  expect(() => chosen('typo')).toThrow('has no container typo')
  expect(() => chooseMembers([fakePod('db-0', { spec: { containers } })], access)).toThrow('has several containers')
})
