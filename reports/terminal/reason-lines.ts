// Why a scenario or a run did not pass, as one finding. One cause trips many checks, so the others are only named.
import { cutAtWord } from '../../harness/text/gist.ts'
import { oneLine, plain } from '../redact.ts'
import { count, inShort, sayFirst } from '../say.ts'
import { sayCheck } from '../verdict/check-titles.ts'
import type { Reason } from '../verdict/reasons.ts'
import { byCause } from '../verdict/topics.ts'

type OfCheck = Reason & { check: string }

/** Three rows of a terminal. The report has the full text. */
export const mostCharacters = 360
const shownLines = 8

/** The check that stands for all that did not pass. */
export function findingIn(reasons: Reason[]): OfCheck | undefined {
  const checks = reasons.filter(isOfCheck)
  const failed = checks.filter(({ verdict }) => verdict === 'fail').toSorted(byCause)
  return failed.find(({ expected }) => !expected) ?? failed[0] ?? checks[0]
}

/** The finding's proof and `quotes` get as much of `room`, in lines, as the reasons leave. */
export function reasonLines(reasons: Reason[], { room, quotes = [] }: { room: number; quotes?: string[] }): string[] {
  const finding = findingIn(reasons)
  const others = reasons.filter(isOfCheck).filter(reason => reason !== finding && reason.verdict === finding?.verdict)
  const withProof = (proof: string[]): string[] =>
    reasons.flatMap(reason => {
      if (reason === finding) return findingLines(finding, proof, others)
      return isOfCheck(reason) ? [] : atMost(shownLines, plain(reason.why).trim().split('\n'))
    })
  const left = Math.max(0, room - withProof([]).length)
  return withProof([...atMost(left, finding?.details ?? []), ...quotes].slice(0, left))
}

/** If there are more, the last line counts them. */
export function atMost(most: number, lines: string[]): string[] {
  if (lines.length <= most) return lines
  return most < 1
    ? []
    : [...lines.slice(0, most - 1), `and ${count(lines.length - most + 1, 'more line')}, in the report`]
}

function findingLines(finding: OfCheck, proof: string[], others: OfCheck[]): string[] {
  const [sign, state] = finding.verdict === 'fail' ? ['✗', 'failed'] : ['?', 'inconclusive']
  const names = others.toSorted(byCause).map(sayCheck)
  return [
    `${sign} ${oneLine(sayCheck(finding))}`,
    ...[inShort(finding), ...proof].map(line => `  ${cutAtWord(oneLine(line), mostCharacters)}`),
    ...(others.length > 0 ? [oneLine(`also ${state}: ${sayFirst(names)}`)] : []),
  ]
}

function isOfCheck(reason: Reason): reason is OfCheck {
  return reason.check !== undefined
}
