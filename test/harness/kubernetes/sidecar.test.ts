import { expect, test } from 'vitest'
import { memberPod } from '../../../harness/kubernetes/members.ts'
import type { Pod } from '../../../harness/kubernetes/objects.ts'
import { dismissSidecars, ensureSidecar, sidecarName } from '../../../harness/kubernetes/sidecar.ts'
import { untilEnd } from '../../until-end.ts'
import { fakeKubectl, fakePod } from './fake-kubectl.ts'

/** Each sidecar has its exit code, or null if it runs. */
function podWith(sidecars: Record<string, number | null>): Pod {
  const ephemeralContainerStatuses = Object.entries(sidecars).map(([name, exitCode]) => ({
    name,
    ready: false,
    restartCount: 0,
    state: exitCode === null ? { running: {} } : { terminated: { exitCode, message: 'no sh' } },
  }))
  const ephemeralContainers = Object.keys(sidecars).map(name => ({ name, image: 'db' }))
  return fakePod('db-0', { spec: { ephemeralContainers }, status: { ephemeralContainerStatuses } })
}

test('a sidecar that has exited gets a successor, unless it keeps failing', () => {
  const access = { context: 'c', namespace: 'n', selector: 's', attachment: 'a' }
  const nameAfter = (...codes: (number | null)[]): string => {
    const pod = podWith(Object.fromEntries(codes.map((code, index) => [`haywire-a-network-${index + 1}`, code])))
    return sidecarName(access, memberPod(pod, 'db'), 'network')
  }
  expect(nameAfter(0, null)).toBe('haywire-a-network-2')
  expect(nameAfter(0, 137, 255, 1)).toBe('haywire-a-network-5')
  expect(() => nameAfter(128, 128, 128)).toThrow('it has failed 3 times: no sh')
})

test("a sidecar is added only to that very pod, with the member's variables and none of its volumes", async () => {
  const variable = { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }
  const container = { name: 'db', image: 'db:1', env: [variable], volumeMounts: [{ name: 'data', mountPath: '/d' }] }
  const pod = memberPod(fakePod('db-0', { spec: { containers: [container] } }), 'db')
  const { target, access, on, put, inputs } = fakeKubectl([pod.object])
  on('patch', { script: 'cat "${4#*=}" >> "$here/inputs"' })
  const name = sidecarName(access, pod, 'member')
  const added = ensureSidecar(target, pod, 'member', untilEnd())
  put(podWith({ [name]: null }))
  expect(await added).toBe(name)
  expect(inputs()[0]).not.toContain('volumeMounts')
  expect(JSON.parse(inputs()[0])).toMatchObject({
    metadata: { uid: pod.uid },
    spec: { ephemeralContainers: [{ name, image: 'db:1', env: [variable, { name: 'LD_PRELOAD' }] }] },
  })
})

test('only the running sidecars of this attachment are dismissed', async () => {
  const { access, calls } = fakeKubectl([podWith({ 'haywire-a-1': 0, 'haywire-a-2': null, 'haywire-b-1': null })])
  await dismissSidecars({ ...access, attachment: 'a' })
  expect(
    calls()
      .join(' ')
      .match(/--container=\S+/g),
  ).toEqual(['--container=haywire-a-2'])
})
