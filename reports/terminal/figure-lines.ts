// The figures of the console's summary: lines for the outages, and one for the written data.
import { sayShare, type Tally } from '../../harness/presentation.ts'
import { limitName } from '../../harness/target/limit-names.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { oneLine } from '../redact.ts'
import { count, precise, sayCounted, sayFirst, sayOtherOutage, sayOutage, triedIn } from '../say.ts'
import { sayBreakdown } from '../verdict/figures.ts'
import type { RunVerdict } from '../verdict/verdict.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { otherOutagesIn } from '../run-file.ts'

/** Of more outages of one kind, only the longest get a line of their own. */
const mostLines = 4
/** The lengths of the others share one line, which has room for this many. */
const mostLengths = 10

type Outage = RunVerdict['outages'][number]

export function figureLines(run: RunVerdict): string[] {
  const isDoubted = run.reasons.some(({ topic }) => topic === 'data loss')
  const tallies = run.made.filter(tally => triedIn(tally) > 0).map(tally => sayTally(tally, isDoubted))
  return [...outageLines(run), ...otherOutageLines(run), tallies.join(' · ')].filter(line => line !== '').map(oneLine)
}

function outageLines({ outages, sightings }: RunVerdict): string[] {
  const [longest, ...shorter] = outages.toSorted((a, b) => b.ms - a.ms)
  if (!longest) return []
  const which = outages.length > 1 && longest.ms > 0 ? `longest of ${outages.length} outages` : 'outage'
  const breakdown = sayBreakdown(sightings.filter(({ id }) => id === longest.id))
  return [
    `${which}: ${sayOutageOf(longest)}${breakdown && `; ${breakdown}`}`,
    ...linesFor(
      shorter.filter(({ ms }) => ms > 0),
      one => `shorter outage: ${sayOutageOf(one)}`,
    ),
  ]
}

function sayOutageOf(outage: Outage): string {
  const { ms, errorMs, boundMs } = outage
  const whose = outage.limitName === 'writeStallMs' ? ' for writes' : ''
  const owner = outage.limitOfPreset ? "the preset's " : ''
  const { limitName: name = 'outageMs' } = outage
  const which = ['outageMs', 'writeStallMs'].includes(name) ? '' : `${limitName(name)} `
  const limit = boundMs === undefined ? '' : ` (${owner}${which}limit ${sayMs(boundMs)}${whose})`
  const length =
    outage.endedByHeal && !outage.exempt ? `at least ${precise(Math.max(0, ms - errorMs))}` : sayOutage(ms, errorMs)
  const where = outage.service === undefined ? '' : ` at ${outage.service}`
  return `${length}${where} after ${sayFaults(outage)}${sayCounted(outage)}${limit}`
}

function otherOutageLines({ outages }: RunVerdict): string[] {
  const others = otherOutagesIn(outages).sort((a, b) => b.ms - a.ms)
  return linesFor(others, one => `further outage: ${sayOtherOutage(one, sayFaults(one))}`)
}

function linesFor<T extends { ms: number }>(longestFirst: T[], lineFor: (outage: T) => string): string[] {
  const rest = longestFirst.slice(mostLines).map(({ ms }) => precise(ms))
  const lines = longestFirst.slice(0, mostLines).map(lineFor)
  const lengths = rest.length > mostLengths ? `${rest[0]} or shorter` : rest.join(', ')
  return rest.length === 0 ? lines : [...lines, `and ${rest.length} more, in the report: ${lengths}`]
}

/** A partition is injected as one `isolate` on each node, but to the reader it is one fault. */
function sayFaults({ fault, node, alsoFaults = [] }: Outage): string {
  if (alsoFaults.length === 0) return `${displayId('fault', fault)} on ${node}`
  if (fault === 'isolate') return `a partition involving ${node}`
  return `${displayId('fault', fault)} on ${node} and ${count(alsoFaults.length, 'simultaneous fault')}`
}

/** "None lost" would contradict a check of data loss that did not pass for another reason. */
function sayTally(tally: Tally, isDoubted: boolean): string {
  const { thing, acknowledged, refused, unknown, lost, staleCopies, dataLoss, afterFailover } = tally
  const fate = isDoubted && lost?.length === 0 && !staleCopies ? '' : `, ${sayLost(tally)}`
  const stale = staleCopies ? `, but some are MISSING on ${staleCopies.join(', ')}` : ''
  const window =
    dataLoss && `; data loss: ${lost?.length ? precise(dataLoss.ms) : 'none'} (limit ${sayMs(dataLoss.limitMs)})`
  const share = afterFailover ? `; ${sayShare(afterFailover)} failed between failover and heal` : ''
  const failed = `${refused} refused, ${unknown} unknown${share}`
  return `test ${thing}s: ${acknowledged} acknowledged${fate}${stale}; ${failed}${window ?? ''}`
}

function sayLost({ lost, dataLoss }: Tally): string {
  if (lost === null) return 'not read back'
  if (lost.length === 0) return 'none lost'
  return `${lost.length} ${dataLoss?.accepted ? 'lost within the limit' : 'LOST'} (${sayFirst(lost)})`
}
