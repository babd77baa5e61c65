// Turns the output of `nft list ruleset` into lines that can be compared, without the parts that change by themselves.
import { createHash } from 'node:crypto'
import { UserPattern } from '../text/user-pattern.ts'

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
  const pattern = ignored === undefined ? undefined : new UserPattern(ignored)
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

/** Each element of a named set or map counts as a rule, so that it can move with an address. */
function rulesIn(ruleset: string): Rule[] {
  const rules: Rule[] = []
  let [table, place] = ['', '']
  for (const line of ruleset
    .replaceAll(/^\s*elements = \{((?:"[^"]*"|[^}"])*)\}/gm, (_, list: string) => elementLines(list))
    .split('\n')) {
    const text = line.trim()
    const [, opened] = /^(.*?) \{(?: #.*)?$/.exec(text) ?? []
    if (opened?.startsWith('table ')) place = table = opened.slice('table '.length)
    else if (opened) place = `${table} ${opened}`
    else if (!/^(?:#.*|\}|)$/.test(text)) rules.push({ table, place, text })
  }
  const dynamic = new Set(rules.flatMap(dynamicSetsIn))
  return rules.filter(({ place, text }) => !(text.startsWith('element ') && dynamic.has(place)))
}

/** nft lists the elements of a hash in any order. */
function elementLines(list: string): string {
  const elements = list.match(/(?:"[^"]*"|[^,"])+/g) ?? []
  return elements
    .map(element => `element ${element.trim()}`)
    .sort()
    .join('\n')
}

/** The sets whose elements change by themselves: they expire, packets add them, or they are a ban list. */
function dynamicSetsIn({ table, place, text }: Rule): string[] {
  if (/^flags .*(?:dynamic|timeout)|^timeout /.test(text) || / (?:f2b-|sshguard|crowdsec)/.test(place)) return [place]
  const written = text.match(/(?<=\b(?:add|update|delete) @)\S+/g) ?? []
  return written.flatMap(name => [`${table} set ${name}`, `${table} map ${name}`])
}

/** The ports of Docker's DNS rules change whenever a container starts, and kube-proxy's chains whenever a pod does. */
function followsContainers({ place, text }: Rule): boolean {
  return text.includes('127.0.0.11') || /^ip6? kube-proxy\b| chain KUBE-/.test(place)
}

function lineOf({ place, text }: Rule): string {
  return `${place}: ${text}`
}
