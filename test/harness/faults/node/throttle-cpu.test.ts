// What a quota of somebody else's is worth: nobody takes it away who has not put it there.
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { throttleCpu, throttleCpuKind } from '../../../../harness/faults/node/throttle-cpu.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'

test('healing what never took hold leaves the quota of an administrator', async () => {
  const asked: string[] = []
  const access = new MemoryCluster({
    root: {
      run: async command => {
        // Whatever it would call is only written down.
        const told = `systemctl() { echo "systemctl $*"; }\nrm() { :; }\n${command}`
        const stdout = execFileSync('sh', ['-c', told], { encoding: 'utf8' })
        asked.push(stdout)
        return { code: 0, stdout, stderr: '', tookMs: 1 }
      },
      stream: () => Promise.reject(new Error('no streams')),
    },
  })
  const { parameters, node } = throttleCpu('primary-node', 20)
  const context = { access, lease: 'never', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  await throttleCpuKind.heal(parameters, node, context)
  expect(asked).toHaveLength(1)
  expect(asked[0]).not.toContain('set-property')
})
