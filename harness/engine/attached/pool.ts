// The IPv4 addresses from which the engine chooses on a network.
import type Docker from 'dockerode'
import { dotted, rangeOf } from '../subnets.ts'

export interface Pool {
  /** the lowest address, as a number */
  first: number
  /** the host's own address */
  gateway: string
  reserved: string[]
}

export function poolOf(settings: Docker.IPAM | undefined): Pool | undefined {
  const pool = settings?.Config?.find(({ Subnet = ':' }) => !Subnet.includes(':'))
  if (!pool?.Subnet) return undefined
  const first = Math.max(rangeOf(pool.Subnet).from + 1, rangeOf(pool.IPRange || pool.Subnet).from)
  const reserved = Object.values(pool.AuxiliaryAddresses ?? {}).filter(address => address !== undefined)
  return { first, gateway: pool.Gateway || dotted(first), reserved }
}
