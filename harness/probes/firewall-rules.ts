// Turns the output of `nft list ruleset` into lines that can be compared, without the parts that change by themselves.
import { createHash } from 'node:crypto'

interface Rule {
  table: string
  /** the table, and the chain or set: `inet filter chain input` */
  place: string
  text: string
}

/**
 * `firewall` has the rules, each after its table and chain. `nft` has a fingerprint of each table, which also covers
 * the order in a chain. `ignored` is a regular expression for the lines to leave out.
 */
export function readFirewall(ruleset: string, ignored?: string): { nft: string; firewall: string[] } {
  const pattern = ignored === undefined ? undefined : new RegExp(ignored)
  const kept = rulesIn(ruleset).filter(rule => !followsContainers(rule) && !pattern?.test(lineOf(rule)))
  const rules = [...Map.groupBy(kept, ({ place }) => place)]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    // iptables creates base chains such as FORWARD when the first rule is added, and leaves them behind.
    .flatMap(([, chain]) => (chain.every(({ text }) => /^type \S+ hook .*policy accept;$/.test(text)) ? [] : chain))
  const fingerprints = [...Map.groupBy(rules, ({ table }) => table)].map(
    ([table, own]) => `${table} ${createHash('sha256').update(own.map(lineOf).join('\n')).digest('hex').slice(0, 8)}`,
  )
  return { nft: fingerprints.join(', '), firewall: rules.map(lineOf) }
}

/** The elements of named sets are left out: ban lists and rate limits change them all the time. */
function rulesIn(ruleset: string): Rule[] {
  const rules: Rule[] = []
  let [table, place] = ['', '']
  for (const line of ruleset.replaceAll(/^\s*elements = \{[^}]*\}/gm, '').split('\n')) {
    const text = line.trim()
    const [, opened] = /^(.*?) \{(?: #.*)?$/.exec(text) ?? []
    if (opened?.startsWith('table ')) place = table = opened.slice('table '.length)
    else if (opened) place = `${table} ${opened}`
    else if (!/^(?:#.*|\}|)$/.test(text)) rules.push({ table, place, text })
  }
  return rules
}

/** The ports of Docker's DNS rules change whenever a container starts, and kube-proxy's chains whenever a pod does. */
function followsContainers({ place, text }: Rule): boolean {
  return text.includes('127.0.0.11') || /^ip6? kube-proxy\b| chain KUBE-/.test(place)
}

function lineOf({ place, text }: Rule): string {
  return `${place}: ${text}`
}
