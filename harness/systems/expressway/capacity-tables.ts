// The capacities that Cisco's guides state, by software version, size and number of peers.
import { isBefore, type Platform } from './facts/machine.ts'

export interface Capacity {
  registrations: number
  'audio calls': number
  'video calls': number
}

/** One peer, before X14.2: Cisco document 217230, and Administrator Guide X14.0, Clustering and Peers. */
const early: Record<Platform, Capacity> = {
  CE1200: { registrations: 5000, 'audio calls': 1000, 'video calls': 500 },
  Large: { registrations: 5000, 'audio calls': 1000, 'video calls': 500 },
  Medium: { registrations: 2500, 'audio calls': 200, 'video calls': 100 },
  Small: { registrations: 2000, 'audio calls': 40, 'video calls': 40 },
}

/** One peer: Administrator Guide X15.4, Expressway Capacity and Sizing. It is not known which release raised it. */
const current: Partial<Record<Platform, Partial<Capacity>>> = { Medium: { 'video calls': 150 } }

/** Undefined if Haywire knows no source for this version and size. */
export function capacityOf(
  what: keyof Capacity,
  { version, platform, peers }: { version: string; platform: Platform; peers: number },
): number | undefined {
  const isEarly = isBefore(version, 14, 2)
  const isCurrent = isBefore(version, 15, 4) === false && isBefore(version, 16, 0)
  const ofOne = isEarly ? early[platform][what] : isCurrent ? current[platform]?.[what] : undefined
  // The same chapter of X15.3 has the N+1 model: since X14.2, five peers carry four times as much as one, and six five.
  const factor = platform === 'Small' ? 1 : peers === 6 && !isEarly ? 5 : Math.min(peers, 4)
  return ofOne && ofOne * factor
}
