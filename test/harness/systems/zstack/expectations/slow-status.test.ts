// An isolated node must stop the management VM, but its `zsha status` is slow and shows the state at its start.
import { setTimeout as pause } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { Zstack } from '../../../../../harness/systems/zstack/expectations/expectations.ts'
import { expectCopyEnded } from '../../../../../harness/systems/zstack/networks.ts'
import { stepsOf } from '../../../../steps-of.ts'
import { simulateTime } from '../../../../until-end.ts'

const node = { name: 'nfs-1', addresses: { management: '10.0.0.1' } }

function stepsWith(assertion, vmStopsAtMs) {
  simulateTime()
  const started = performance.now()
  const run = async (_command, { signal }) => {
    const vm = performance.now() - started < vmStopsAtMs ? '10.0.0.1 : running' : ''
    await pause(6400, undefined, { signal })
    const stdout = `>>>MN-VM Running On\n${vm}\n>>>Last MN-VM Start Record\n>>>ZStack HA Services Running On\n10.0.0.1 : nfs-1\n`
    return { code: 0, stdout, stderr: '' }
  }
  const target = { nodes: [node], twin: true, bounds: {} }
  const cluster = { target, access: { target, console: () => ({ run }) } }
  return stepsOf(story => assertion(new Zstack({ cluster, story })))
}

describe.each([
  ['its own copy', zstack => expectCopyEnded(zstack, node, { rows: [] })],
  ['any copy', zstack => zstack.expectNowhere(node, { within: '20s' })],
  ['the whole status', zstack => zstack.expectStatus(node, { runsOn: [] }, { within: '20s' })],
])('the assertion about %s', (_, assertion) => {
  test('passes if the VM stops in time, but the answer comes after the limit', async () => {
    expect(await stepsWith(assertion, 7000)).toEqual([expect.stringMatching(/^pass/)])
  })

  test('fails if a command that began after the limit still shows the VM', async () => {
    expect(await stepsWith(assertion, 21_000)).toEqual([expect.stringMatching(/^fail/)])
  })
})
