import { expect, test } from 'vitest'
import { withSidecars } from '../../../../harness/access/kubernetes/start-sidecars.ts'
import { untilEnd } from '../../../until-end.ts'
import { fakeKubectl, fakePod } from '../../kubernetes/fake-kubectl.ts'

test('a refused sidecar becomes the reason to do without', async () => {
  const { target, access, on } = fakeKubectl([fakePod('db-0')])
  on('patch', { error: 'violates PodSecurity' })
  const given = { ...target, kubernetes: { ...access, image: 'busybox' } }
  const { kubernetes } = await withSidecars(given, { say: () => undefined, signal: untilEnd() })
  expect(kubernetes.lacks).toEqual({ sidecar: 'db-0 has no sidecar: kubectl: violates PodSecurity' })
})
