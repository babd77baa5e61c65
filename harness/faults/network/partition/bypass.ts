// Finds how packets can get around a chain of iptables, where the first rule that accepts a packet decides.

interface Rule {
  chain: string
  target: string
  /** `-g` instead of `-j`: the packet does not come back */
  isGoto: boolean
  text: string
}

/** The program that reads a queue may accept its packets. */
const accepting = new Set(['ACCEPT', 'QUEUE', 'NFQUEUE'])

/** `listing`: the lines of `iptables -S`. Undefined if every packet that passes the built-in `hook` passes `own`. */
export function findBypass(listing: string[], { hook, own }: { hook: string; own: string }): string | undefined {
  const chains = Map.groupBy(listing.flatMap(readRule), ({ chain }) => chain)
  const rules = chains.get(hook) ?? []
  const position = rules.findIndex(({ target }) => target === own)
  if (position === -1 || !chains.has(own)) return `Haywire's rules are gone from ${hook}`
  // The kernel refuses loops between chains. Nobody reads the queue of Haywire's other faults.
  const accepts = ({ target }: Rule): boolean =>
    accepting.has(target) || (!target.startsWith('HAYWIRE_') && (chains.get(target) ?? []).some(accepts))
  const isLeftToPolicy = ({ target, isGoto }: Rule): boolean =>
    (isGoto || target === 'RETURN') && listing.includes(`-P ${hook} ACCEPT`)
  const foreign = rules.slice(0, position).find(rule => accepts(rule) || isLeftToPolicy(rule))
  return foreign && `the rule \`${foreign.text}\` was put above Haywire's and can let packets pass`
}

function readRule(line: string): Rule[] {
  const withoutQuotes = line.replaceAll(/"(?:\\.|[^"\\])*"/g, '""')
  const [, chain, verb, target] = /^-A (\S+)(?: .*)? -([jg]) (\S+)/.exec(withoutQuotes) ?? []
  return chain && target ? [{ chain, target, isGoto: verb === 'g', text: line }] : []
}
