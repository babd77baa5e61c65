// Whether a stopped service that runs again has spoiled the run, or is what was tried.
import { expect, test } from 'vitest'
import { stopService, stopServiceKind } from '../../harness/faults/stop-service.ts'
import { MemoryCluster } from '../memory-cluster.ts'
import { untilEnd } from '../until-end.ts'

const access = new MemoryCluster({
  root: {
    run: async () => ({ code: 0, stdout: 'Id=consul.service\nActiveState=active\n', stderr: '', tookMs: 1 }),
    stream: () => Promise.reject(new Error('no streams')),
  },
})

test.each([
  [{}, { proven: false, why: 'something else started consul: it is active' }],
  [{ untilStarted: true as const }, { proven: true, evidence: 'consul is active: the product may start it' }],
])('a service that runs again before its time, %j', async (options, expected) => {
  const { parameters, node } = stopService('primary-node', 'consul', options)
  const context = { access, lease: 'x', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  expect(await stopServiceKind.inForce?.(parameters, node, context)).toEqual(expected)
})
