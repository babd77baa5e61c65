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

test.for([
  [0.25, 20],
  [1.5, 45],
])('services that use %d s of CPU in 5 s get %d %', async ([usedS, percent]) => {
  const answerTo = command =>
    command.includes('usage_usec')
      ? `1000\n${1000 + usedS * 1e9}\n`
      : command.includes('CPUQuotaPerSecUSec')
        ? 'CPUQuotaPerSecUSec=infinity\n'
        : ''
  const access = new MemoryCluster({
    root: { run: async command => ({ code: 0, stdout: answerTo(command), stderr: '', tookMs: 1 }) },
  })
  const { parameters, node } = throttleCpu('primary-node')
  expect(await throttleCpuKind.prepare(parameters, node, { access, signal: untilEnd() })).toEqual({ percent })
})
