// Chooses subnets for a twin that overlap neither this host's networks nor other container networks.
import { networkInterfaces } from 'node:os'
import { readIfThere } from '../host/read-file.ts'

/** Private ranges (RFC 1918) that are rarely used by default. They are tried in order, one /24 at a time. */
const pools = [
  { from: '10.77.0.0', to: '10.92.255.0' },
  { from: '172.28.0.0', to: '172.31.255.0' },
  { from: '192.168.128.0', to: '192.168.247.0' },
]

/** Returns `count` /24 subnets that overlap none of the `taken` CIDRs. Throws if there are not enough. */
export function freeSubnets(count: number, taken: string[]): string[] {
  const ranges = taken.filter(subnet => !subnet.includes(':')).map(rangeOf)
  const free: string[] = []
  for (const pool of pools) {
    for (let address = numberOf(pool.from); address <= numberOf(pool.to) && free.length < count; address += 256) {
      if (!ranges.some(({ from, to }) => from <= address + 255 && address <= to)) free.push(`${dotted(address)}/24`)
    }
  }
  if (free.length < count)
    throw new Error(
      `fewer than ${count} subnets are free in ${pools.map(({ from, to }) => `${from} – ${to}`).join(', ')}`,
    )
  return free
}

/** The subnets of this host's interfaces and routes, except the default route. */
export function hostSubnets(): string[] {
  const own = Object.values(networkInterfaces()).flatMap(addresses =>
    (addresses ?? []).flatMap(({ family, cidr }) => (family === 'IPv4' && cidr ? [cidr] : [])),
  )
  return [...own, ...routesOf(readIfThere('/proc/net/route') ?? '')]
}

/** Parses the destinations in /proc/net/route, whose addresses are little-endian hexadecimal. */
export function routesOf(table: string): string[] {
  return table
    .split('\n')
    .slice(1)
    .flatMap(line => {
      const [, destination, , , , , , mask] = line.split('\t')
      if (!destination || !mask || /^0+$/.test(mask)) return []
      const bits = Number.parseInt(mask, 16).toString(2).replaceAll('0', '').length
      const bytes = destination.match(/../g) ?? []
      return [
        `${bytes
          .reverse()
          .map(byte => Number.parseInt(byte, 16))
          .join('.')}/${bits}`,
      ]
    })
}

/** An address of a /24: `hostOf('10.77.3.0/24', 12)` is `10.77.3.12`. */
export function hostOf(subnet: string, host: number): string {
  return subnet.replace(/\.0\/24$/, `.${host}`)
}

export function rangeOf(subnet: string): { from: number; to: number } {
  const [address = '', bits = '32'] = subnet.split('/')
  const size = 2 ** (32 - Number(bits))
  const from = Math.floor(numberOf(address) / size) * size
  return { from, to: from + size - 1 }
}

export function numberOf(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)
}

export function dotted(number: number): string {
  return [24, 16, 8, 0].map(shift => Math.floor(number / 2 ** shift) % 256).join('.')
}
