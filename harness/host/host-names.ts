// Makes names that only a container engine knows resolve in this thread, as if they were in /etc/hosts. URLs keep their
// host, so virtual hosts, certificates, redirects and the names that members announce to a driver all work.
import dns, { type LookupAddress, type LookupOptions } from 'node:dns'
import { syncBuiltinESMExports } from 'node:module'

/** IPv4 addresses by lower-case name. The replicas of a service share one. */
export type HostNames = Record<string, string[]>

let known = new Map<string, string[]>()
let isInstalled = false

/** Replaces the names of an earlier call. Every other name still goes to the system's resolver. */
export function resolveNames(names: HostNames): void {
  known = new Map(Object.entries(names))
  if (isInstalled || known.size === 0) return
  isInstalled = true
  dns.lookup = new Proxy(dns.lookup, {
    apply(system, _, given: unknown[]): unknown {
      const answer = answerFor(given)
      if (!answer) return Reflect.apply(system, dns, given)
      const results = Array.isArray(answer) ? [answer] : [answer.address, answer.family]
      return process.nextTick(given.at(-1) as () => void, null, ...results)
    },
  })
  dns.promises.lookup = new Proxy(dns.promises.lookup, {
    apply: async (system, _, given: unknown[]): Promise<unknown> =>
      answerFor(given) ?? Reflect.apply(system, dns.promises, given),
  })
  syncBuiltinESMExports()
}

/** For another program, which cannot resolve these names. Any other host is returned as it is. */
export function knownAddressOf(host: string): string {
  return addressesOf(host)[0] ?? host
}

export function knownNames(): string[] {
  return [...known.keys()]
}

function answerFor([host, options]: unknown[]): LookupAddress | LookupAddress[] | undefined {
  const { all, family } = (typeof options === 'number' ? { family: options } : Object(options)) as LookupOptions
  const found = addressesOf(String(host)).map(address => ({ address, family: 4 }))
  if (found.length === 0 || family === 6 || family === 'IPv6') return undefined
  return all ? found : found[0]
}

function addressesOf(host: string): string[] {
  return known.get(host.toLowerCase().replace(/\.$/, '')) ?? []
}
