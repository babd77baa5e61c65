// A member follows its pods, all processes agree on them, and without the right API server nothing is known.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { Members, membersOf } from '../../../harness/kubernetes/members.ts'
import { podNamesOf } from '../../../harness/kubernetes/successors.ts'
import { fakeKubectl, fakePod } from './fake-kubectl.ts'

afterEach(() => vi.unstubAllEnvs())

test('a member loses its pod and gets another, unless that shares the network of its worker', async () => {
  const { target, put, remove } = fakeKubectl()
  const members = membersOf(target)
  expect(await members.podOf('db-0')).toMatchObject({ address: '127.0.0.10', running: true, ready: true })
  const seen: unknown[] = []
  using _listener = members.onChange((node, pod) => seen.push([node, pod?.uid]))
  remove('db-0')
  put(fakePod('db-0', { metadata: { uid: 'new' }, spec: { hostNetwork: true } }))
  await expect.poll(() => seen.flat()).toEqual(['db-0', undefined, 'db-0', 'new'])
  await expect(members.podOf('db-0')).rejects.toThrow('hostNetwork')
})

test('while the API server is unreachable, a pod is neither gone nor as it was', async () => {
  const { target, on } = fakeKubectl()
  const refused = { error: 'Unable to connect to the server: EOF' }
  on('watch=true', refused)
  await membersOf(target).podOf('db-0')
  on('get', refused)
  const outcome = (): Promise<unknown> =>
    membersOf(target)
      .podOf('db-0')
      .catch((error: unknown) => error)
  await expect.poll(outcome).toMatchObject({ reason: 'unreachable' })
})

test('a kubeconfig that changes to another cluster during a run gives no pods', async () => {
  const { target, access, folder, on } = fakeKubectl()
  const kubeconfig = join(folder, 'config')
  const members = new Members({ ...target, kubernetes: { ...access, kubeconfig, namespaceUid: 'uid-db' } })
  onTestFinished(() => members.close())
  expect(await members.podOf('db-0')).toBeDefined()
  on('/namespaces/db$', { json: { metadata: { uid: 'other' } } })
  writeFileSync(kubeconfig, '')
  await expect(members.podOf('db-0')).rejects.toThrow('now leads to another cluster')
})

test('generated names go to the same members in a process that lags and in one that starts later', () => {
  const { target, folder } = fakeKubectl([fakePod('a'), fakePod('b')])
  vi.stubEnv('XDG_STATE_HOME', folder)
  const nodes = target.nodes.map(node => ({ ...node, pod: { ...node.pod!, replacedBy: 'StatefulSet db' } }))
  const at = (version: number, ...names: string[]): string => {
    const pods = new Map(names.map(name => [name, fakePod(name)]))
    return [...podNamesOf(nodes, { version: `${version}`, pods }, 'id').values()].join(' ')
  }
  expect(at(9, 'a', 'b', 'surge')).toBe('a b')
  expect(at(10, 'a', 'c')).toBe('a c')
  expect(at(9, 'a', 'b', 'surge')).toBe('a c')
  expect(at(11, 'c', 'd')).toBe('d c')
})
