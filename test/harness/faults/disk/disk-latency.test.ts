// A cluster may end the delay by deactivating the volume. If the delay is gone for another reason, nothing is proven.
import { expect, test } from 'vitest'
import { diskLatencyKind } from '../../../../harness/faults/disk/disk-latency.ts'
import { untilEnd } from '../../../until-end.ts'
import { firstBoot } from '../machine-facts.ts'
import { ScriptedMachine } from '../scripted-machine.ts'

const node = 'primary-node'
const ended = { proven: true, evidence: `the cluster has deactivated vg-data on ${node}, which ended the fault` }
const lapsed = { proven: false, why: `vg-data of ${node} has no delay` }

test.each([
  ['is deactivated', 'vg-data2\t(253:0)\n', ended],
  ['was the only one, and is deactivated', 'No devices found\n', ended],
  ['has lost its delay', 'vg-data\t(253:1)\n', lapsed],
  ['is on a node that has rebooted', '', lapsed],
])('a volume that %s', async (_what, listed, expected) => {
  const access = new ScriptedMachine()
  access.answers['dmsetup ls'] = listed
  const parameters = { delayMs: 100, found: { boot: firstBoot, volumes: ['vg-data'] } }
  const context = { access, lease: 'x', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  expect(await diskLatencyKind.inForce?.(parameters, node, context)).toEqual(expected)
})
