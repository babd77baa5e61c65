// The client pod has a member's settings, and nothing by which it could pass for one or harm one.
import { expect, test } from 'vitest'
import { jobManifest, podManifest } from '../../../../harness/kubernetes/clients/manifest.ts'
import { fakePod } from '../fake-kubectl.ts'

const volumes = [
  { name: 'data', emptyDir: {} },
  { name: 'tls', secret: {} },
  { name: 'mixed', projected: { sources: [{ serviceAccountToken: {} } as object, { configMap: {} }] } },
  { name: 'var/run/secrets/kubernetes.io/serviceaccount', secret: {} },
]
const env = [{ name: 'PASSWORD', valueFrom: { secretKeyRef: {} } }]
const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }))
const container = {
  name: 'db',
  image: 'db:1',
  env,
  volumeMounts,
  securityContext: { runAsUser: 999, privileged: true },
}
const member = { object: fakePod('db-0', { spec: { volumes, containers: [container] } }), container: 'db' }
const manifest = (runsCommands: boolean, keys = {}): ReturnType<typeof podManifest> =>
  podManifest(
    {
      context: 'a',
      namespace: 'b',
      selector: 'c',
      attachment: 'id',
      ...keys,
      clients: { runsCommands, programs: [], hostAliases: [] },
    },
    { member, number: 1, avoided: [] },
  )

test('it gets Secrets and ConfigMaps read-only, and no data, token, labels or privileges', () => {
  const { metadata, spec } = manifest(true)
  expect(metadata.labels).toEqual({ 'io.haywire.attachment': 'id', 'io.haywire.client': '1' })
  expect(spec).toMatchObject({
    automountServiceAccountToken: false,
    securityContext: { runAsUser: 999, runAsNonRoot: true },
    containers: [
      {
        image: 'db:1',
        env,
        volumeMounts: [{}, {}, { name: 'tls', readOnly: true }, { name: 'mixed', readOnly: true }],
      },
    ],
  })
  expect(JSON.stringify(spec)).not.toMatch(/"(?:data|privileged|serviceAccountToken)"|serviceaccount/)
})

test('without commands, it gets no secrets', () => {
  expect(JSON.stringify(manifest(false))).not.toMatch(/secret/)
})

test("the target adapts the Job's pod, but cannot change Haywire's labels", () => {
  const annotations = { mesh: 'on' }
  const clientPod = { labels: { team: 'a', 'io.haywire.client': 'x' }, annotations, serviceAccountName: 'shop' }
  const metadata = { labels: { team: 'a', 'io.haywire.client': '1' }, annotations }
  expect(jobManifest(manifest(true, { clientPod }))).toMatchObject({
    spec: { template: { metadata, spec: { serviceAccountName: 'shop' } } },
  })
})

test("in a member's image, it copies the tools from `kubernetes.image`", () => {
  expect(manifest(true, { image: 'tools:1' }).spec).toMatchObject({
    initContainers: [{ image: 'tools:1', securityContext: { runAsUser: 999 } }],
    containers: [{ image: 'db:1' }],
  })
})

test.for([
  { member: undefined, client: '1m' },
  { member: { memory: '1Gi' }, client: '1m' },
  { member: { cpu: '500m' }, client: '100m' },
])('beside a member that requests $member, it requests $client of CPU', ({ member: requests, client }) => {
  const object = fakePod('db-0', { spec: { containers: [{ ...container, resources: { requests } }] } })
  const access = { context: 'a', namespace: 'b', selector: 'c' }
  const { spec } = podManifest(access, { member: { object, container: 'db' }, number: 1, avoided: [] })
  expect(spec).toMatchObject({ containers: [{ resources: { requests: { cpu: client, memory: '128Mi' } } }] })
})
