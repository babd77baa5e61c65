// Folds the log lines that only say that a probe or a status command has connected, which can be most of a log.
import { networkInterfaces } from 'node:os'
import { escapedAddress } from '../text/address-pattern.ts'
import type { LogLine } from '../logs.ts'

type Line = LogLine & { t: number }

/** A probe repeats itself. Fewer lines may be those of another client. */
const leastLines = 20
/** A longer pause ends a series, so that the log still shows when nobody connected. */
const pauseMs = 10_000

const connection = /connect|accepted|client/i
const routine = /\b(?:accept(?:ed|ing)|received|opened|new|ended|clos(?:ed|ing)|(?:dis)?connected|metadata)\b/i
const trouble = /error|fatal|panic|fail|refus|reject|denied|lost|time[d ]*out|too many/i

/**
 * Keeps the first and the last line of each series, and counts the others. A line is part of one only if it names an
 * address of this host, or the loopback address that commands on the node use, and no address of a peer.
 */
export function withOwnConnectionsFolded<T extends Line>(
  lines: T[],
  { peers, mustStay }: { peers: string[]; mustStay: (line: T) => boolean },
): T[] {
  const own = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address))
  const [namesOwn, namesPeer] = [naming(own), naming(peers)]
  const isOwn = ({ text }: T): boolean =>
    connection.test(text) && routine.test(text) && !trouble.test(text) && namesOwn(text) && !namesPeer(text)
  const candidates = lines.filter(line => isOwn(line) && !mustStay(line))
  const replaced = new Map<T, T[]>()
  for (const [first, ...rest] of [...Map.groupBy(candidates, shapeOf).values()].flatMap(seriesIn)) {
    if (!first || rest.length + 1 < leastLines) continue
    const note = `[and ${rest.length - 1} similar lines about connections from the test host or the node itself]`
    replaced.set(first, [{ ...first, text: `${first.text} ${note}` }])
    for (const line of rest.slice(0, -1)) replaced.set(line, [])
  }
  return lines.flatMap(line => replaced.get(line) ?? line)
}

function naming(addresses: string[]): (text: string) => boolean {
  const patterns = addresses.map(address => new RegExp(`(?<![\\w.])${escapedAddress(address)}(?!\\w)`))
  return text => patterns.some(pattern => pattern.test(text))
}

/** Equal for lines that differ only in numbers and ids. */
function shapeOf({ program, text }: Line): string {
  return `${program} ${text.replaceAll(/[\w-]+/g, word => (/\d/.test(word) ? '0' : word))}`
}

function seriesIn<T extends Line>(lines: T[]): T[][] {
  const starts = lines.flatMap(({ t }, at) => (t - (lines[at - 1]?.t ?? -Infinity) > pauseMs ? at : []))
  return starts.map((start, at) => lines.slice(start, starts[at + 1]))
}
