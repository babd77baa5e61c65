// A link is not taken down if the product would not recover from it.
import { expect, test } from 'vitest'
import { linkDown } from '../../../../harness/faults/network/link-down.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import { faultKinds } from '../../../../harness/systems/index.ts'
import { brokenByLinkDown } from '../../../../harness/systems/ssm/corosync.ts'
import { MemoryCluster, memoryTarget } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'

const why = 'corosync 2.4.3 on primary-node does not recover after its link goes down; 2.4.5 and newer do'

const running = (said: string, target = memoryTarget): MemoryCluster =>
  new MemoryCluster({
    target,
    root: {
      run: async () => ({ code: 0, stdout: said, stderr: '', tookMs: 1 }),
      stream: () => Promise.reject(new Error('no streams')),
    },
  })

test.each([
  ["Corosync Cluster Engine, version '2.4.3'\nCopyright (c) 2006-2009 Red Hat, Inc.\n", why],
  ["Corosync Cluster Engine, version '2.4.5'\n", undefined],
  ["Corosync Cluster Engine, version '3.1.7'\n", undefined],
  ['', undefined],
])('%s', async (said, expected) => {
  const signal = AbortSignal.timeout(60_000)
  expect(await brokenByLinkDown('primary-node', { access: running(said), signal })).toBe(expected)
  const nodes = memoryTarget.nodes.map(({ root: _, ...node }) => node)
  expect(await brokenByLinkDown('primary-node', { access: running(said, { ...memoryTarget, nodes }), signal })).toBe(
    undefined,
  )
})

test('the fault is refused before it is injected, with the reason', async () => {
  const files = runFiles()
  const leases = new Leases({ access: running("version '2.4.3'"), ...files, kinds: faultKinds })
  await expect(leases.inject(linkDown('primary-node', 'heartbeat'))).rejects.toThrow(`not injected: ${why}`)
  expect(files.phases()).toEqual(['requested', 'healed', 'proven-healed'].map(phase => `${phase} link-down`))
})
