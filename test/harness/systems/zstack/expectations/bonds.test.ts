// The bonds are judged from what `ip` prints, and the bond that carries SSH is known below its bridge.
import { expect, test } from 'vitest'
import { Cluster } from '../../../../../harness/cluster.ts'
import { bondDown, bondDownKind } from '../../../../../harness/faults/network/bond-links.ts'
import { bondedNetworks } from '../../../../../harness/faults/network/bonds.ts'
import { expectBonds } from '../../../../../harness/systems/zstack/expectations/bonds.ts'
import type { Zstack } from '../../../../../harness/systems/zstack/expectations/expectations.ts'
import { inject } from '../../../faults/sandbox.ts'
import { machineTarget, ScriptedMachine } from '../../../faults/scripted-machine.ts'
import { stepsOf } from '../../../../steps-of.ts'
import { untilEnd } from '../../../../until-end.ts'

const node = 'primary-node'
const addresses = { storage: '192.168.93.3', management: '172.20.198.3' }

const link = (name: string, kind: string, master = ''): string =>
  `link 2: ${name}: <UP> mtu 1500${master && ` master ${master}`} state UP\\    link/ether 0c:c4:7a:00:00:01 \\    ${kind} x`

/** A node as sections 1.2.2 to 1.2.4 of the manual set it up. */
function clusterWith({ storageOn = 'br_bond0', lacp = 'bond0\nbond1\nbond2\n', data = '' } = {}): Cluster {
  const nodes = [{ ...machineTarget.nodes[0]!, addresses: { ...addresses, ...(data && { data }) } }]
  const machine = new ScriptedMachine({ ...machineTarget, nodes })
  machine.sendPacket = async () => undefined
  machine.answers['802.3ad'] = lacp
  machine.answers.SSH_CONNECTION = [
    `ssh 172.20.198.9 50000 ${addresses.management} 22`,
    `7: ${storageOn}    inet ${addresses.storage}/24 brd`,
    `8: br_bond1    inet ${addresses.management}/24 brd`,
    `9: em1    inet 10.0.0.3/24 brd`,
    'route 172.20.198.9 dev br_bond1 src',
    ...[0, 1].flatMap(n => [
      link(`br_bond${n}`, 'bridge'),
      link(`bond${n}`, 'bond', `br_bond${n}`),
      link(`p${n}p1`, 'bond_slave', `bond${n}`),
      link(`p${n}p2`, 'bond_slave', `bond${n}`),
    ]),
    link('em1', ''),
  ].join('\n')
  return new Cluster(machine.target, machine, undefined as never)
}

const stepsWith = (cluster: Cluster): Promise<string[]> =>
  stepsOf(story => expectBonds({ cluster, story } as unknown as Zstack))

test('nodes that follow the manual pass', async () => {
  expect(await stepsWith(clusterWith())).toEqual([
    `pass ZST-03: ${node}: bond0 under br_bond0`,
    `pass ZST-04: ${node}: bond1 under br_bond1`,
    `pass ZST-04: ${node}: bond2`,
  ])
})

test.each([
  [{ storageOn: 'em1' }, `fail ZST-03: ${node}: it is not on a bond`],
  [{ storageOn: 'bond0' }, `fail ZST-03: ${node}: bond0 has no bridge`],
  [{ lacp: 'bond0\nbond2\n' }, `fail ZST-04: ${node}: bond1 is not an LACP bond of two links`],
  [{ data: '10.0.0.3' }, `fail ZST-04: ${node}: there is none`],
  [{ lacp: 'bond0\nbond1\n' }, `fail ZST-04: ${node}: there is none`],
])('%o fails', async (setup, step) => {
  expect((await stepsWith(clusterWith(setup))).at(-1)).toBe(step)
})

test('the bond that carries SSH never loses all of its links', async () => {
  const cluster = clusterWith()
  const t = { cluster, dryRun: false, signal: untilEnd() }
  expect(await bondedNetworks(t, node)).toEqual(['storage', 'management'])
  expect(await bondedNetworks(t, node, { exceptSsh: true })).toEqual(['storage'])
  await expect(inject(cluster.access, bondDownKind, bondDown(node, 'management'))).rejects.toThrow(
    `not injected: Haywire reaches ${node} through bond1, and could not bring its links up again`,
  )
})
