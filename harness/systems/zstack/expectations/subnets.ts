// A management VM whose address depends on the node that it starts on (the manual's 1.2.6.2, per-node format).
import { AccessError } from '../../../access.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { ZstackApi } from '../access/api.ts'
import type { ClusterConfiguration } from '../access/cluster-configuration.ts'
import { nodeAt } from '../access/console.ts'
import type { Zstack } from './expectations.ts'
import { hostsIn } from '../access/hosts.ts'

/** The VM's management address for each node, by the node's name in the target file. */
export type VmAddresses = Record<string, string>

/** Reads the VM's address for each node. Rejects unless the VM gets a new one wherever it goes from `primary`. */
export async function vmAddresses(
  { cluster, story }: Zstack,
  { Node, Network }: ClusterConfiguration,
  primary: ClusterNode,
): Promise<VmAddresses> {
  return story.step(message('step.vm-addresses', "read the management VM's address for each node"), async () => {
    if (story.dryRun) return {}
    const { Ipaddr = '' } = ((Network ?? []) as { IsMgmt?: boolean; Ipaddr?: string }[]).find(card => card.IsMgmt) ?? {}
    const members = ((Node ?? []) as string[]).map(member => member.trim().split(/\s+/))
    const addresses: VmAddresses = {}
    for (const [, address = '', host = ''] of Ipaddr.matchAll(/([^\s,@]+)@([^\s,]+)/g)) {
      const [own = host] = members.find(member => member.includes(host)) ?? []
      addresses[nodeAt(cluster.target, own) ?? host] = address
    }
    const unchanged = cluster.nodes.filter(
      ({ name }) => name !== primary.name && [undefined, addresses[primary.name]].includes(addresses[name]),
    )
    if (unchanged.length > 0)
      throw new AccessError(
        'broken',
        `the VM would not get another address on ${unchanged.join(' or ')}: Ipaddr is "${Ipaddr}". ` +
          'Remove `managementVm.addressPerNode` from the target file',
      )
    return addresses
  })
}

/** Expects the platform to accept a login and list its hosts at the VM's address for the node. */
export async function expectServedFrom(
  { cluster, story, timeouts }: Zstack,
  node: ClusterNode,
  addresses: VmAddresses,
  { rows }: { rows: string[] },
): Promise<void> {
  const { managementVm } = cluster.target
  const url = new URL(managementVm.api)
  url.hostname = addresses[node.name] ?? managementVm.address
  await story.expect(
    message('step.api-at-address-for', "the API at the management VM's address for {node}", { node }),
    {
      check: 'gui-as-documented',
      expected: `the platform lists its hosts at ${url.origin}`,
      rows,
      within: timeouts.moved,
      every: '1s',
      async look(signal) {
        await using api = new ZstackApi({ ...cluster.target, managementVm: { ...managementVm, api: url.origin } })
        const { length } = await hostsIn(api, signal)
        return {
          value: length,
          satisfied: length >= cluster.nodes.length,
          observed: `${length} hosts at ${url.origin}`,
        }
      },
    },
  )
}
