// The logs have no fatal line and no unexpected error, which can reveal a problem in a cluster that still serves.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { fatalPatternIn, errorPriority, matches, type LogLists } from '../../logs.ts'
import { cutAtWord } from '../../text/gist.ts'
import { overloadedHost, type Tolerance } from '../../tolerance.ts'
import { evidenceOf, memoized, nodesOf, readingsOf } from '../analysis/evidence.ts'
import { sinceFault } from '../analysis/faults.ts'
import { conclude, finding, gap, type Finding, type Findings } from '../analysis/findings.ts'
import { explainedBy, explainedByHost } from '../tolerances/overloaded-host.ts'
import { floodsIn, logVolume } from '../analysis/log-floods.ts'
import { listsOf, parseLogs, type Logs } from '../analysis/logs.ts'
import { atTime, fromTo } from '../analysis/format.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'
import { unlessSlow, UserPattern } from '../../text/user-pattern.ts'

/** A log that begins this soon after the scenario, or after its node booted, has missed nothing. */
const soonMs = 5000

const lateStart: Tolerance = {
  name: 'log-starts-late',
  allows: `a log that begins at most ${sayMs(soonMs)} after the scenario did, or after its node booted`,
  reason: 'A log that is kept in memory is lost with the power, and begins again with the first line after the boot.',
}
const expectedLines: Tolerance = {
  name: 'expected-log-lines',
  allows: 'an error that the system or the scenario lists as expected',
  reason: 'The peers of a lost node log errors about it. The history lists each expected line with its reason.',
}
const kernelErrors: Tolerance = {
  name: 'kernel-errors',
  allows: 'an error of the kernel that is not listed as fatal',
  reason: 'Most servers log some errors about their hardware at every boot.',
}

export const noLogErrors: Check = {
  name: storedId('check', 'no-log-errors'),
  title: 'No unexpected errors in logs',
  topic: 'errors in logs',
  judges: always,
  required: 'always',
  statement: 'The product logs no fatal line, and no error that is not listed as expected.',
  bounds: [],
  tolerances: [lateStart, expectedLines, kernelErrors, logVolume],
  needs: ['root-shell', 'python'],
  applies: view => evidenceOf(view).samples.has('logs'),
  // The logs that were found can still fail it.
  unwatched(view) {
    const lists = listsOf(view)
    const isAnyNotFound = lastLogsOf(view).some(({ last }) => last?.value?.logs.some(log => log.notFound))
    if (!lists || !isAnyNotFound) return undefined
    const findings = unlessSlow(
      () => findingsOf(view, lists),
      () => undefined,
    )
    if (!findings || findings.broken.length + findings.missing.length > 0) return undefined
    const names = findings.notFound.map(({ why }) => why).join('; ')
    return `${names}. Name the right log in \`onNodes.logs\`; the other logs have no fatal line`
  },
  measure(view) {
    const nodes = lastLogsOf(view).flatMap(({ node, last }) => (last?.value?.noProductLog ? node : []))
    const caveat = `the logs of ${nodes.join(', ')} were not checked: none was found (name them in \`onNodes.logs\`)`
    return nodes.length > 0 ? { caveats: [caveat] } : {}
  },
  judge(view) {
    const lists = listsOf(view)
    if (!lists) return unknown('the history has no lists of fatal and expected log lines')
    const { notFound, missing, ...findings } = findingsOf(view, lists)
    return conclude({ ...findings, missing: [...missing, ...notFound] })
  },
}

const lastLogsOf = memoized(view =>
  nodesOf(view).map(node => {
    const { readings, odd } = readingsOf(view, { probe: 'logs', node }, parseLogs)
    return { node, last: readings.at(-1), odd }
  }),
)

function findingsOf(view: ScenarioView, lists: LogLists): Findings & { notFound: Finding[] } {
  const nodes = lastLogsOf(view)
  const judged = nodes.flatMap(({ node, last }) =>
    last?.value ? [{ node, ...judge(view, node, last.value, lists) }] : [],
  )
  return {
    notFound: judged.flatMap(({ notFound }) => notFound),
    broken: judged.flatMap(({ broken }) => broken),
    missing: [
      ...nodes.flatMap(({ odd }) => odd),
      ...nodes.flatMap(({ node, last, odd: invalid }) =>
        last?.value || invalid.length > 0
          ? []
          : [
              last
                ? finding(
                    `the logs of ${node} could not be read ${atTime(last.t)}: ${last.error ?? 'no answer'}`,
                    last.t,
                  )
                : finding(`the logs of ${node} were never read`),
            ],
      ),
      ...judged.flatMap(({ missing }) => missing),
      ...(nodes.length === 0 ? [finding('the history names no node, so no logs were read')] : []),
    ],
    tolerated: judged.flatMap(({ tolerated }) => tolerated),
    seen: () =>
      finding(
        `no fatal line and no unexpected error in the logs of ${judged.map(({ seen }) => seen).join('; ')}`,
        ...nodes.flatMap(({ last }) => last?.t ?? []),
      ),
  }
}

function judge(
  view: ScenarioView,
  node: string,
  { since, startedAt, logs, told: entries, more, noProductLog }: Logs,
  lists: LogLists,
): { broken: Finding[]; missing: Finding[]; notFound: Finding[]; tolerated: Tolerance[]; seen: string } {
  const explained = entries.map(line => {
    const bad = fatalPatternIn(lists, line)
    return {
      line,
      bad,
      known: lists.expected.some(entry => (!bad || entry.excusesBadNews === true) && matches(entry, line)),
    }
  })
  const hasRebooted = startedAt > since
  const missing: Finding[] = more > 0 ? [finding(`${node}: ${more} more errors are not in the history`)] : []
  const floods = floodsIn(view, node, logs)
  const tolerated = floods.tolerated ? [logVolume] : []
  const [notFound, sought] = [logs.filter(log => log.notFound), logs.filter(log => !log.notFound)]
  const spans = sought.map(({ log, from, to, dropped, error }) => {
    if (error !== undefined) missing.push(gap('log', `${node}: ${log} could not be read: ${error}`, to))
    if (dropped > 0)
      missing.push(finding(`${node}: ${dropped} lines of ${log} were dropped because there were too many`, to))
    if (from > since && (from - since <= soonMs || (hasRebooted && from - startedAt <= soonMs)))
      tolerated.push(lateStart)
    if (from - since <= soonMs) return log
    // A log in memory is lost with the power. The reason mentions that, but it is not missing evidence.
    if (!hasRebooted || from - startedAt > soonMs)
      missing.push(finding(`${node}: the lines of ${log} ${fromTo(since, from)} are missing`, from))
    return `${log} from ${sayMs(from)} on`
  })
  const { broken } = floods
  for (const { known, line, bad } of explained) {
    if (!bad && line.priority > errorPriority) continue
    if (known || (!bad && line.program === 'kernel')) {
      tolerated.push(known ? expectedLines : kernelErrors)
      continue
    }
    const what = bad ? `a fatal line (${bad.why})` : 'an unexpected error'
    const times = line.times > 1 ? `, ${line.times} times` : ''
    // A plain file names no program, and a line without a date has the time of the scenario's start.
    const who = line.program === line.log ? node : `${node}: ${line.program}`
    const when = Math.abs(line.t - since) < 1 ? times : ` ${atTime(line.t)}${times} (${sinceFault(view, line.t)})`
    const logged = finding(`${who} logged ${what} in ${line.log}${when}: ${inOneLine(line.text, bad?.pattern)}`, line.t)
    // A node that gets no CPU misses its own timeouts, and logs that at about the same time.
    const moments = [line.t, line.last ?? (line.times > 1 ? Infinity : line.t)]
    const busy =
      !bad &&
      explainedByHost(
        view,
        moments.map(t => ({ byMs: 0, from: t - soonMs, to: t + soonMs })),
        { withClient: false },
      )
    if (busy) {
      missing.push(explainedBy(busy, logged))
      tolerated.push(overloadedHost)
    } else broken.push(logged)
  }
  // The last seconds of a log may not have reached the disk before the power loss.
  const reboot = hasRebooted ? ` (rebooted ${atTime(startedAt)}, so its last lines before that may be missing)` : ''
  const read = noProductLog ? "none of the product's logs" : spans.join(', ')
  return {
    broken,
    missing,
    notFound: notFound.map(({ log, to }) => gap('log', `${node}: ${log} was not found`, to)),
    tolerated,
    seen: `${node}: ${read}${reboot}${entries.length > 0 ? `; ${entries.length} expected` : ''}`,
  }
}

const quotedCharacters = 300

/** The first and last line of an entry, since a traceback has its error in the last. Of a long one, what matched. */
function inOneLine(text: string, pattern = ''): string {
  const lines = text.split('\n').map(line => line.trim())
  if (lines.length > 1) return [lines[0], lines.at(-1)].map(line => inOneLine(line ?? '', pattern)).join(' … ')
  const start = text.length > quotedCharacters ? Math.max(0, text.search(new UserPattern(pattern)) - 60) : 0
  return `${start > 0 ? '…' : ''}${cutAtWord(text.slice(start), quotedCharacters)}`
}
