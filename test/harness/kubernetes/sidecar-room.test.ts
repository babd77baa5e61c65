import { expect, test } from 'vitest'
import { cpuWarning, lackOfRoom } from '../../../harness/kubernetes/sidecar-room.ts'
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

test.for<[string[], string | undefined]>([
  [['150m', '150m'], '0.3'],
  [['750m', '0.25'], undefined],
  [['150m', ''], undefined],
])('CPU limits of %s get a warning about %s cores', ([limits, cores]) => {
  const containers = limits.map(cpu => ({ name: 'db', image: 'db', resources: { limits: { cpu } } }))
  expect(cpuWarning(fakePod('db-0', { spec: { containers } }), { uploads: true })?.match(/(\S+) cores/)?.[1]).toBe(
    cores,
  )
})
