// kubectl goes where the target says, and its failures are never evidence about a member.
import { expect, test } from 'vitest'
import { kubectl, kubectlError } from '../../../harness/host/kubectl.ts'
import { NotObserved } from '../../../harness/time/eventually.ts'
import { fakeKubectl } from '../kubernetes/fake-kubectl.ts'

test.for([
  ['unreachable', 'The connection to the server api:6443 was refused - did you specify the right host or port?'],
  ['unreachable', 'error: Get "https://api:6443/api": read: connection reset by peer'],
  ['other', 'Error from server: Get "https://worker:10250/containerLogs": no route to host'],
  ['login', 'error: You must be logged in to the server (Unauthorized)'],
  ['not-found', 'Warning: x is forbidden: y\nError from server (NotFound): pods "db-0" not found'],
])('%s: %s', ([reason, said]) => {
  const error = kubectlError({ context: 'test', namespace: 'db' }, said)
  expect([error.reason, new NotObserved('', [], error).blind]).toEqual([reason, error])
})

test("uses the run's kubeconfig, and never the current context", async () => {
  const { access, on } = fakeKubectl()
  on('version', { script: 'printf %s "$KUBECONFIG"' })
  expect(await kubectl({ ...access, kubeconfig: '/of/run' }, ['version'])).toBe('/of/run')
  await expect(kubectl({ ...access, context: '' }, ['version'])).rejects.toThrow('needs a context')
})

test('a server that does not answer is unreachable', async () => {
  const { access, on } = fakeKubectl()
  on('version', { script: 'exec sleep 60' })
  await expect(kubectl(access, ['version'], { timeoutMs: 10 })).rejects.toMatchObject({ reason: 'unreachable' })
})

test.for([
  ['https://gateway/k8s/clusters/c-1/ api', '/k8s/clusters/c-1/api/v1 --server=https://gateway --tls-server-name=api'],
  ['https://api:6443', '/api/v1'],
  ['api:6443', '/api/v1'],
])('a raw request to %s goes to %s', async ([server, path]) => {
  const { access, on, folder } = fakeKubectl()
  on('config view', { stdout: server })
  on('--raw', { script: 'shift 2; printf %s "$*"' })
  expect(await kubectl({ ...access, kubeconfig: `${folder}/config` }, ['delete', '--raw', '/api/v1'])).toBe(path)
})
