// Gives the nodes of a cluster folder the BMCs that its `fenceDevices` asks for, so that the cluster can fence them.
import { weights } from '../../harness/engine/share.ts'
import { bmcOf, bmcPasswordFile, bmcUsername, whyBmcFails } from '../bmc/bmc.ts'
import { DidNotForm, type Forming, type Lab, type LabFile, type SmallMachine } from '../twin.ts'

/** A node's BMC, with its address as the folder's files have it. */
export interface FenceDevice {
  node: string
  network: string
  address: string
}

/** Where fence agents on the nodes find the password. */
const passwordFile: LabFile = { path: '/etc/bmc-password', from: bmcPasswordFile, mode: 0o600 }

/** The engine's status for a command in a container that is not running. */
const notRunning = 409

/** The parts that fence devices add to a twin. Without devices, each adds nothing. */
export function fenceParts(devices: readonly FenceDevice[], { ofVms }: { ofVms: boolean }) {
  const [first] = devices
  return {
    certified: (): string[] | undefined => first && ['bmc'],
    // A node that is starved of CPU misses its cluster's timeouts, and is fenced for it.
    nodeNeeds: first ? { cpuWeight: weights.harness } : {},
    nodeFiles: first ? [passwordFile] : [],
    machines: (lab: Lab): SmallMachine[] => devices.map(device => bmcOf(lab, device, ofVms)),
    /** A cluster forms even if it could never fence, so try a device first. */
    checked(lab: Lab, forming: Forming): Forming {
      let tried: Promise<string | undefined> | undefined
      return {
        ...forming,
        async inspect() {
          const why = first && (await (tried ??= whyBmcFails(lab, first.node)))
          if (why !== undefined) throw new DidNotForm(`the lab ${lab.name} cannot provide \`fenceDevices\`: ${why}`)
          return forming.inspect().catch((cause: { statusCode?: number }) => {
            if (!first || cause.statusCode !== notRunning) throw cause
            throw new DidNotForm(
              `a node of the lab ${lab.name} lost power while the cluster was forming; the cluster probably fenced it. ` +
                "Turn fencing off in the cluster's configuration to find out why",
              { cause },
            )
          })
        },
      }
    },
    /** `place` turns an address in the folder into the lab's. */
    describe: (place: (address: string) => string): string[] =>
      devices.map(
        ({ node, address }) =>
          `BMC      https://${place(address)}   user ${bmcUsername}, password in ${passwordFile.path} ` +
          `on each node   # ${node}`,
      ),
  }
}
