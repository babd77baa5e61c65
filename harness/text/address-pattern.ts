// Makes patterns that find an IP address as a whole, and an IPv6 address in any of its spellings.
import { isIPv4, isIPv6 } from 'node:net'
import { normalized } from './ip-address.ts'

/** The source of a pattern for a name or an address. `10.0.0.1` is not in `10.0.0.10`. */
export function escapedAddress(text: string): string {
  return isIPv4(text) ? String.raw`(?<!\d\.?)${RegExp.escape(text)}(?!\.?\d)` : escapedWithIpv6(text)
}

/** Like `RegExp.escape`, but `2001:db8::10` is also in `2001:0DB8:0::10`, and not in `2001:db8::10:1`. */
export function escapedWithIpv6(text: string): string {
  return text
    .split(/(?<!\w)([\da-f]{0,4}(?::[\da-f]{0,4}){1,6}:[\da-f]{1,4})(?!\w|\.\d)/i)
    .map((part, index) => (index % 2 === 1 && isAddress(part) ? ipv6Pattern(part) : RegExp.escape(part)))
    .join('')
}

/** Eight pairs of digits are a Fibre Channel name, or a part of a fingerprint. */
function isAddress(text: string): boolean {
  return isIPv6(text) && !/^(?:\w\w:){7}\w\w$/.test(text) && !normalized(text).includes('.')
}

const group = String.raw`[\da-fA-F]{1,4}`

/** After all eight groups, a further number can only be a port. */
function ipv6Pattern(address: string): string {
  const groups = groupsOf(address)
  const spelt = (some: string[]): string => some.map(groupPattern).join(':')
  const shortened: string[] = []
  for (let first = 0; first < groups.length; first += 1)
    for (let last = first; groups[last] === '0'; last += 1)
      shortened.push(`${spelt(groups.slice(0, first))}::${spelt(groups.slice(last + 1))}`)
  const open = shortened.map(one => String.raw`${one}(?!:${group}(?!\w))`)
  return String.raw`(?<!\w|(?<!\w)${group}:)(?:${[spelt(groups), ...open].join('|')})(?!\w)`
}

function groupsOf(address: string): string[] {
  const [before = [], after = []] = normalized(address)
    .split('::')
    .map(half => half.match(/\w+/g) ?? [])
  return [...before, ...Array<string>(8 - before.length - after.length).fill('0'), ...after]
}

function groupPattern(digits: string): string {
  return `0{0,${4 - digits.length}}${digits.replaceAll(/[a-f]/g, letter => `[${letter}${letter.toUpperCase()}]`)}`
}
