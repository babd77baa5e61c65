// Reads a node's addresses, and tells those that it keeps from those that may be virtual IPs.
import { isInSubnet, normalized } from '../../../text/ip-address.ts'
import type { TargetNode } from '../../../target/target.ts'
import { familyOf } from './firewall.ts'
import { Topology } from '../../../host/topology.ts'

export interface Address {
  address: string
  device: string
  prefix: number
  /** it is in the target file */
  listed: boolean
  /** it comes from DHCP or a router advertisement */
  dynamic: boolean
}

export interface NodeAddresses {
  node: string
  topology: Topology
  /** every address, including those that no other node can reach */
  all: string[]
  /** the first address of each subnet on each device that leads out of the node */
  main: Address[]
  /** those that were added beside a main address, as virtual IPs are */
  added: string[]
  linkLocal: string[]
  macs: string[]
  /** the cards whose only address is link-local */
  unnumbered: string[]
}

/** `text`: the output of `ip -o addr` and `showTopology`. */
export function readAddresses(text: string, { name, addresses }: TargetNode): NodeAddresses {
  const listed = Object.values(addresses).map(normalized)
  const all = parseAddresses(text).map(one => ({ ...one, listed: listed.includes(one.address) }))
  const topology = new Topology(
    text,
    all.flatMap(({ listed, device }) => (listed ? device : [])),
  )
  const outward = all.filter(({ address, device }) => !isLocal(address) && !topology.isInternalBridge(device))
  const numbered = outward.map(({ device }) => device)
  const unnumbered = [...new Set(all.map(({ device }) => device))].filter(
    device => !numbered.includes(device) && topology.isLoneCard(device),
  )
  const devices = [...numbered, ...unnumbered]
  const main = outward.filter(one => !isAdded(one, outward))
  return {
    node: name,
    topology,
    all: all.map(({ address }) => address),
    main,
    added: outward.filter(one => !main.includes(one)).map(({ address }) => address),
    linkLocal: all.flatMap(({ address, device }) => (isLinkLocal(address) && devices.includes(device) ? address : [])),
    macs: devices.flatMap(device => topology.macsOf(device)),
    unnumbered,
  }
}

export function parseAddresses(text: string): Omit<Address, 'listed'>[] {
  return [...text.matchAll(/^\d+: (\S+?)(?:@\S+)?\s+inet6? ([0-9a-f.:]+)(?:\/(\d+))?( .*)$/gm)].map(
    ([, device = '', address = '', prefix, flags = '']) => ({
      device,
      address,
      prefix: Number(prefix ?? bitsOf(address)),
      dynamic: flags.includes(' dynamic '),
    }),
  )
}

export function isLinkLocal(address: string): boolean {
  return address.startsWith('fe80:')
}

/** The addresses of the same family on a device of the same name. */
export function besides({ address, device }: Address, all: Address[]): Address[] {
  return all.filter(other => other.device === device && familyOf(other.address) === familyOf(address))
}

function isLocal(address: string): boolean {
  return isLinkLocal(address) || address === '::1' || address.startsWith('127.')
}

function isAdded(one: Address, all: Address[]): boolean {
  if (one.listed || one.dynamic) return false
  const onDevice = besides(one, all)
  // The kernel lists the newest IPv6 address first.
  const byAge = familyOf(one.address) === 'ip' ? onDevice : onDevice.toReversed()
  const precedes = (other: Address, age: number): boolean =>
    other.listed || other.prefix < one.prefix || (other.prefix === one.prefix && age < byAge.indexOf(one))
  return byAge.some(
    (other, age) =>
      precedes(other, age) &&
      (one.prefix === bitsOf(one.address) || isInSubnet(one.address, `${other.address}/${other.prefix}`)),
  )
}

function bitsOf(address: string): number {
  return familyOf(address) === 'ip' ? 32 : 128
}
