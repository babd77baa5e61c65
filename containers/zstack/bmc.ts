// Gives each node of the ZStack twin a BMC, and offers the BMCs as its power driver.
import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { PowerDriver, Target } from '../../harness/target/target.ts'
import { bmcName, bmcOf, bmcPasswordFile, bmcUsername, whyBmcFails } from '../bmc/bmc.ts'
import type { Lab, SmallMachine } from '../twin.ts'
import { nodesOf } from './nodes.ts'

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
  return hasBmcs(lab) ? nodesOf(lab).map(node => bmcOf(lab, { node, network: 'management' })) : []
}

/** Reports the BMC drivers as unavailable if a BMC container cannot use the engine's socket. */
export async function lackingBmcs(lab: Lab): Promise<Map<string, string>> {
  if (!hasBmcs(lab)) return new Map()
  const [node = ''] = nodesOf(lab)
  const why = await whyBmcFails(lab, node)
  return new Map(why === undefined ? [] : Object.keys(bmcPowers).map(driver => [driver, why]))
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
  return { username: bmcUsername, password: `file:${join(dir, bmcPasswordFile)}` }
}

function fingerprint({ dir }: Lab): string {
  return new X509Certificate(readFileSync(join(dir, 'bmc.crt'))).fingerprint256
}
