// A BMC may lose its power with its node, as when a rack loses its mains. It is then said what was seen, and no more is
// called proven.
import { expect, test } from 'vitest'
import { AccessError, type Power } from '../../../../harness/access.ts'
import type { FaultContext } from '../../../../harness/fault.ts'
import { powerOff, powerOffKind } from '../../../../harness/faults/node/power-off.ts'
import { inject, noSandbox, sandbox } from '../sandbox.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { limitThatPasses, until, untilEnd } from '../../../until-end.ts'

const node = 'primary-node'

class DeadBmc extends MemoryCluster {
  asked = 0

  override power(node: string): Power {
    const status = async () => {
      this.asked += 1
      throw new AccessError('timeout', `the BMC of ${node} does not answer`)
    }
    return { ...super.power(node), status }
  }
}

function context(access: MemoryCluster): FaultContext {
  return { access, lease: 'of-a-test', deadlineMs: 60_000, signal: untilEnd(), armed: () => undefined }
}

test('silence alone proves no loss of power', async () => {
  const limit = limitThatPasses(30_000)
  const rack = new DeadBmc()
  rack.power_[node] = 'off'
  const proof = powerOffKind.prove({}, node, context(rack))
  await until(() => rack.asked > 1)
  limit.now()
  const said = await proof
  expect(said).toMatchObject({ proven: false })
  expect('why' in said && said.why.replace(/ {2}.* – .*?: /, '')).toBe(
    'not within 30s: primary-node is off and silent\npower is unknown (the BMC of primary-node does not answer), the SSH port is silent',
  )
})

test('a machine that could not be switched on again keeps its power', async () => {
  class Transient extends MemoryCluster {
    override power(node: string): Power {
      return { ...super.power(node), requireReturn: () => Promise.reject(new Error(`${node} would be gone for good`)) }
    }
  }
  const host = new Transient()
  await expect(powerOffKind.prepare?.({}, node, context(host))).rejects.toThrow('primary-node would be gone for good')
  expect(host.done).toEqual([])
})

test('nor that it lasted', async () => {
  const rack = new DeadBmc()
  rack.power_[node] = 'off'
  expect(await powerOffKind.inForce?.({}, node, context(rack))).toEqual({
    proven: false,
    why: 'power is unknown (the BMC of primary-node does not answer), the SSH port is silent',
  })
})

test.skipIf(noSandbox).for<[string, string, string]>([
  ['MESSAGE=System is powering down.', '', 'the journal of primary-node shows a clean shutdown'],
  ['', 'reboot system boot\nshutdown system down', 'the wtmp of primary-node shows a clean shutdown'],
  ['', 'reboot system boot\nreboot system boot\nshutdown system down', 'it was a power loss'],
])(`with %j in the journal and %j in wtmp, %s${noSandbox}`, async ([journalctl, last, said]) => {
  const { access, sh } = await sandbox()
  for (const [program, text] of Object.entries({ journalctl, last }))
    await sh(`echo 'echo "${text}"' > /run/bin/${program}; chmod +x /run/bin/${program}`)
  const lease = await inject(access, powerOffKind, powerOff(node))
  expect(await lease.heal().then(() => 'it was a power loss', String)).toContain(said)
  expect(access.power_[node]).toBe('on')
})
