// Asserts that the nodes' networks are bonded as sections 1.2.2 to 1.2.4 of the manual say.
import { bondsOf, type Bond } from '../../../faults/network/bonds.ts'
import { asRoot } from '../../../faults/on-node.ts'
import { message, nested } from '../../../message.ts'
import { expectIfApplicable, unless, type Finding } from '../../../scenario/steps/if-applicable.ts'
import type { Zstack } from './expectations.ts'
import { dataNetwork, managementNetwork, storageNetwork } from '../networks.ts'

const expected = 'an LACP bond of two links under a bridge'

/**
 * Expects an LACP bond of two links under a bridge for the storage and management networks, and a further one for the
 * data network. That one may have a bridge too, since ZStack adds one for each L2 network. Needs `root-shell`.
 */
export async function expectBonds(zstack: Zstack): Promise<void> {
  const title = (network: string): string =>
    message('step.network-bonded', 'the bond of the network {network} on each node', { network: nested(network) })
  for (const [network, row] of [
    [storageNetwork, 'ZST-03'],
    [managementNetwork, 'ZST-04'],
  ] as const)
    await expectIfApplicable(zstack.story, title(network), {
      check: 'console-as-documented',
      expected,
      rows: [row],
      find: signal => findOnEach(zstack, network, signal, bridgedBond),
    })
  await expectIfApplicable(zstack.story, title(dataNetwork), {
    check: 'console-as-documented',
    expected: 'a further LACP bond of two links',
    rows: ['ZST-04'],
    find: signal => findOnEach(zstack, managementNetwork, signal, furtherBond),
  })
}

interface NodeBonds {
  /** those that have an address of the target file */
  named: Bond[]
  /** the bonds in mode 802.3ad that have two links or more */
  lacp: string[]
  /** the networks in which the target file gives the node an address */
  networks: string[]
}

type Judge = (bonds: NodeBonds, network: string) => { found: string } | { wrong: string }

const bridgedBond: Judge = ({ named, lacp }, network) => {
  const bond = named.find(one => one.network === network)
  if (!bond) return { wrong: 'it is not on a bond' }
  if (!lacp.includes(bond.device)) return { wrong: `${bond.device} is not an LACP bond of two links` }
  return bond.bridge ? { found: `${bond.device} under ${bond.bridge}` } : { wrong: `${bond.device} has no bridge` }
}

/** The data network needs no address on the nodes. If it has one, that must be on the bond. */
const furtherBond: Judge = ({ named, lacp, networks }) => {
  const carries = (device: string, isWanted: (network: string) => boolean): boolean =>
    named.some(bond => bond.device === device && isWanted(bond.network))
  const others = lacp.filter(
    device =>
      !carries(device, network => network !== dataNetwork) &&
      (!networks.includes(dataNetwork) || carries(device, network => network === dataNetwork)),
  )
  return others.length > 0 ? { found: others.join(', ') } : { wrong: 'there is none' }
}

async function findOnEach({ cluster }: Zstack, network: string, signal: AbortSignal, judge: Judge): Promise<Finding> {
  const { access, nodes } = cluster
  if (!nodes.every(({ addresses }) => network in addresses))
    return { inapplicable: `the target file names no network \`${network}\`` }
  const list = `for bond in /sys/class/net/*/bonding; do
  if grep -qs 802.3ad $bond/mode && [ $(wc -w < $bond/slaves) -ge 2 ]; then basename \${bond%/*}; fi
done`
  const judged = await Promise.all(
    nodes.map(async ({ name, addresses }) => {
      const lacp = (await asRoot(name, list, { access, signal })).split('\n').filter(line => line !== '')
      const named = await bondsOf(name, { access, signal })
      return { name, ...judge({ named, lacp, networks: Object.keys(addresses) }, network) }
    }),
  )
  return unless(
    judged.flatMap(node => ('wrong' in node ? `${node.name}: ${node.wrong}` : [])),
    judged.flatMap(node => ('found' in node ? `${node.name}: ${node.found}` : [])).join('; '),
  )
}
