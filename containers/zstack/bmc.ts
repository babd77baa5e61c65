// Simulates each node's BMC: a small container that answers IPMI and Redfish, and controls the node's container through
// the engine.
import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { PowerDriver, Target } from '../../harness/target.ts'
import type { Lab, SmallMachine } from '../twin.ts'
import { bmcName, nodesOf } from './nodes.ts'

const username = 'admin'

export const bmcPowers: Readonly<Record<'redfish' | 'ipmi', (lab: Lab) => PowerDriver>> = {
  redfish: lab => ({
    driver: 'redfish',
    ...login(lab),
    bmcs: ofEachNode(lab, node => ({ url: `https://${bmcAddress(lab, node)}`, certificate: fingerprint(lab) })),
  }),
  ipmi: lab => ({ driver: 'ipmi', ...login(lab), bmcs: ofEachNode(lab, node => ({ host: bmcAddress(lab, node) })) }),
}

/** The arguments for tls.sh, or undefined if no BMCs were requested. */
export function certifiedBmcs(lab: Lab): string[] | undefined {
  return hasBmcs(lab) ? ['bmc'] : undefined
}

export function bmcsOf(lab: Lab): SmallMachine[] {
  return hasBmcs(lab) ? nodesOf(lab).map(node => bmcOf(lab, node)) : []
}

/** Reports the BMC drivers as unavailable if a BMC container cannot use the engine's socket. */
export async function lackingBmcs(lab: Lab): Promise<Map<string, string>> {
  if (!hasBmcs(lab)) return new Map()
  const [node = ''] = nodesOf(lab)
  const { code, output } = await lab.execute(bmcName(node), ['/usr/lib/bmc/chassis', 'get', 'power'])
  if (code === 0) return new Map()
  const [, why = output.trim()] = /"message": "(.*?)"/.exec(output) ?? []
  return new Map(Object.keys(bmcPowers).map(driver => [driver, `its BMCs cannot switch the nodes: ${why}`]))
}

/** One line per BMC. Each answers both IPMI and Redfish, whichever the target uses. */
export function describeBmcs({ power }: Target): string[] {
  if (!power || !(power.driver in bmcPowers)) return []
  const { username, password, bmcs } = power as unknown as {
    username: string
    password: string
    bmcs: Record<string, { host: string } | { url: string }>
  }
  return [
    ...Object.entries(bmcs).map(([node, bmc]) => {
      const address = 'host' in bmc ? bmc.host : new URL(bmc.url).host
      const login = `user ${username}, password in ${password.replace('file:', '')}`
      return `BMC      https://${address}   ${login}   # ${node}; also by IPMI`
    }),
    'power    through these BMCs; use --power engine to also freeze or reinstall nodes',
  ]
}

/** See around/usr/lib/bmc/bmc.py. */
function bmcOf(lab: Lab, node: string): SmallMachine {
  const password = readFileSync(join(lab.dir, 'bmc-password'), 'utf8').trim()
  const settings = { node, container: `${lab.name}-${node}`, username, password }
  return {
    name: bmcName(node),
    network: 'management',
    command: ['python3', '/usr/lib/bmc/bmc.py'],
    // Lets it take its link down to simulate losing its own power supply.
    capabilities: ['NET_ADMIN'],
    files: [
      { path: '/etc/bmc/bmc.json', content: JSON.stringify(settings), mode: 0o600 },
      { path: '/etc/bmc/tls.crt', from: 'bmc.crt', mode: 0o644 },
      { path: '/etc/bmc/tls.key', from: 'bmc.key', mode: 0o600 },
    ],
    ready: 'the BMC serves',
    switches: true,
    fedWith: node,
  }
}

function hasBmcs({ wants }: Lab): boolean {
  return Object.keys(bmcPowers).some(wants)
}

function bmcAddress(lab: Lab, node: string): string {
  return lab.address(bmcName(node), 'management')
}

function ofEachNode<T>(lab: Lab, what: (node: string) => T): Record<string, T> {
  return Object.fromEntries(nodesOf(lab).map(node => [node, what(node)]))
}

function login({ dir }: Lab): { username: string; password: string } {
  return { username, password: `file:${join(dir, 'bmc-password')}` }
}

function fingerprint({ dir }: Lab): string {
  return new X509Certificate(readFileSync(join(dir, 'bmc.crt'))).fingerprint256
}
