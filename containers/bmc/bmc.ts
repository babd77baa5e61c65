// Simulates a node's BMC: a small container that answers Redfish, and controls only that node: its container
// through the engine, or its virtual machine through libvirt. It also answers IPMI if its image has ipmi_sim.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { filesOf } from '../folder-files.ts'
import type { Lab, SmallMachine } from '../twin.ts'
import { domainName, sharedFolder, uriInside } from '../vm/hypervisor.ts'

export const bmcUsername = 'admin'
/** The file in the lab's folder that holds the password of all its BMCs. */
export const bmcPasswordFile = 'bmc-password'
/** Generates that file and the BMCs' certificate; see `Twin.certified`. */
export const bmcTlsScript = join(import.meta.dirname, 'tls.sh')

const installed = '/usr/lib/bmc'

export function bmcName(node: string): string {
  return `${node}-bmc`
}

/** See program/bmc.py. */
export function bmcOf(lab: Lab, { node, network }: { node: string; network: string }, ofVm = false): SmallMachine {
  const password = readFileSync(join(lab.dir, bmcPasswordFile), 'utf8').trim()
  const machine = ofVm ? { uri: uriInside, domain: domainName(lab, node) } : { container: `${lab.name}-${node}` }
  const settings = { node, ...machine, username: bmcUsername, password }
  return {
    name: bmcName(node),
    network,
    command: ['python3', `${installed}/bmc.py`],
    // Lets it take its link down to simulate losing its own power supply.
    capabilities: ['NET_ADMIN'],
    files: [
      ...filesOf(join(import.meta.dirname, 'program'), installed),
      { path: '/etc/bmc/bmc.json', content: JSON.stringify(settings), mode: 0o600 },
      { path: '/etc/bmc/tls.crt', from: 'bmc.crt', mode: 0o644 },
      { path: '/etc/bmc/tls.key', from: 'bmc.key', mode: 0o600 },
    ],
    ready: 'the BMC serves',
    ...(ofVm ? { mounts: [{ source: sharedFolder(lab, node), target: '/shared' }] } : { switches: true }),
    fedWith: node,
  }
}

/** Why the node's BMC cannot reach its machine, or undefined if it can. */
export async function whyBmcFails(lab: Lab, node: string): Promise<string | undefined> {
  const { code, output } = await lab.execute(bmcName(node), [`${installed}/chassis`, 'get', 'power'])
  if (code === 0) return undefined
  const [, why = output.trim()] = /"message": "(.*?)"/.exec(output) ?? []
  return `its BMCs cannot switch the nodes: ${why}`
}
