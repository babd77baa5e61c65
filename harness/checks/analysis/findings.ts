// How a check's findings become its verdict: what was really shown beats what is missing, and what is missing is never
// a pass.
import { fail, pass, unknown, type MissedLimit, type Verdict } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'

/** One thing that was seen, or could not be seen, and the moments it rests on. */
export interface Finding {
  why: string
  /** in one line, where that is shorter */
  short?: string
  /** what was seen, and shows nothing since the host was late */
  told?: string
  /** set if the only thing wrong is that it came too late; a wrong result has none */
  missedLimit?: MissedLimit
  /** the two parts of `why`, so that several findings state a shared expectation only once */
  parts?: { expected: string; observed: string }
  at: number[]
}

export const finding = (why: string, ...at: number[]): Finding => ({ why, at })

/** A finding that reads `expected EXPECTED; OBSERVED`. */
export function violation(expected: string, observed: string, ...at: number[]): Finding {
  return { why: `expected ${expected}; ${observed}`, parts: { expected, observed }, at }
}

/** A finding that something took longer than its limit, and is otherwise right. */
export const tooLate = (missedLimit: MissedLimit, late: Finding): Finding => ({ ...late, missedLimit })

interface Findings {
  broken: Finding[]
  missing: Finding[]
  seen: () => Finding
  /** the tolerances that kept something from being counted: `[lostPackets.length > 0 && lostPacket]` */
  tolerated?: (Tolerance | false | undefined)[]
}

/** Findings that a person reads before the rest is only counted. */
const shown = 3

/** Fails with what was broken; else is unknown with what was missing; else passes with what was seen. */
export function conclude(findings: Findings): Verdict {
  const tolerances = [...new Set(findings.tolerated?.flatMap(tolerance => (tolerance ? tolerance.name : [])))]
  return { ...verdictOf(findings), ...(tolerances.length > 0 && { tolerances }) }
}

function verdictOf({ broken, missing, seen }: Findings): Verdict {
  if (broken.length > 0) {
    const missedLimits = broken.flatMap(({ missedLimit }) => missedLimit ?? [])
    return {
      ...fail(join(broken), ...moments(broken)),
      ...inShort(broken),
      ...(missedLimits.length === broken.length && { missedLimits }),
    }
  }
  if (missing.length > 0)
    return {
      ...unknown(join(missing), ...moments(missing)),
      ...inShort(missing),
      ...(missing[0]?.told === undefined
        ? {}
        : {
            undecided: 'late host',
            told: join(missing.map(({ told, ...rest }) => ({ ...rest, why: told ?? rest.why }))),
          }),
    }
  const { why, at } = seen()
  return pass(why, ...new Set(at))
}

function join(findings: Finding[]): string {
  const more = findings.length - shown
  const reasons = findings
    .slice(0, shown)
    .map(({ why, parts }, index) =>
      parts && parts.expected === findings[index - 1]?.parts?.expected ? parts.observed : why,
    )
  return [...reasons, ...(more > 0 ? [`and ${more} more`] : [])].join('; ')
}

function inShort([first, ...more]: Finding[]): Pick<Verdict, 'short'> {
  if (first?.short === undefined) return {}
  return { short: more.length === 0 ? first.short : `${first.short}; and ${more.length} more` }
}

function moments(findings: Finding[]): number[] {
  return [...new Set(findings.slice(0, shown).flatMap(({ at }) => at))]
}
