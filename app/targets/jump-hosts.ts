// Refuses a cluster whose jump host is one of its nodes: a fault there would cut Haywire off from the others.
import type { Access } from '../../harness/access.ts'
import { routeTo } from '../../harness/access/ssh/openssh/host.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { isIndirect, type OpenSshHost, type TargetNode } from '../../harness/target/target.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { sessionOf } from './node-addresses.ts'

/** `nodes` have their IP addresses. Throws ExitError 3. */
export async function requireJumpHostsOutside(nodes: TargetNode[], access: Access, signal: AbortSignal): Promise<void> {
  const { unixLogin } = systemOf(access.target)
  for (const { name, ssh, root } of nodes.filter(node => isIndirect(node.ssh?.openSsh))) {
    const hops = hopsFrom(ssh?.openSsh?.jumpHost)
    const { from } = root || unixLogin ? await sessionOf(name, access, signal) : { from: undefined }
    const onTheWay = nodes.find(
      other =>
        other.name !== name &&
        (Object.values(other.addresses).some(address => address === from) ||
          hops.some(({ hostName, port }) => hostName === other.ssh?.openSsh?.hostName && port === other.ssh.port)),
    )
    if (onTheWay)
      throw new ExitError(
        exitCodes.unfit,
        `${name} is reached through ${onTheWay.name}, so Haywire could not heal it during a fault on that node. ` +
          'Use a jump host that is not part of the cluster',
      )
  }
}

/** `ssh` itself gives up long before this, so more hops are a loop. */
const mostHops = 10

function hopsFrom(last: OpenSshHost | undefined): { hostName: string; port: number }[] {
  const hops = []
  for (let hop = last; hop && hops.length < mostHops;) {
    const { port, route } = routeTo(hop)
    hops.push({ hostName: route.hostName, port })
    hop = route.jumpHost
  }
  return hops
}
