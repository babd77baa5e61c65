import { expect, test } from 'vitest'
import { lackOfRoom } from '../../../harness/kubernetes/sidecar-room.ts'
import { fakePod } from './fake-kubectl.ts'

test.for<{ limits: Record<string, string>[]; uploads?: false; lacks?: string }>([
  { limits: [{ memory: '128Mi', 'ephemeral-storage': '1Gi' }] },
  { limits: [{ memory: '128M' }], lacks: 'memory' },
  { limits: [{ memory: '107374182400m' }], lacks: 'memory' },
  { limits: [{ memory: '64Mi' }, { memory: '7e7' }] },
  { limits: [{ memory: '64Mi' }, {}] },
  { limits: [{ 'ephemeral-storage': '50Mi' }, {}], lacks: 'ephemeral-storage' },
  { limits: [{ 'ephemeral-storage': '50Mi' }], uploads: false },
])('$limits lack $lacks', ({ limits: all, uploads = true, lacks }) => {
  const containers = all.map(limits => ({ name: 'db', image: 'db', resources: { limits } }))
  expect(lackOfRoom(fakePod('db-0', { spec: { containers } }), { uploads })?.split(' ')[1]).toBe(lacks)
})
