// Finds a fact's values as the target file says: by a selector, by the texts in `means`, or by both.
import type { SourceResult } from '../../../source-result.ts'
import type { OwnReading } from '../../../target/keys/readings.ts'
import type { Source } from '../../../target/keys/source.ts'
import { inOneLine } from '../../../text/words.ts'
import { Unreadable } from '../../../unreadable.ts'
import { hasSelector } from '../../../values/exact-read.ts'
import { sayNames, sayText, type Value } from '../../../values/selection.ts'
import type { FactName } from '../../contract/fact.ts'

/** Judges the output that the fact is read from. */
type Judged = (source: Source, isValue?: boolean) => SourceResult

/** The key of `means` for the text that says that a list is empty. */
export const emptyList = 'none'

export function saysHowToRead(own: OwnReading): boolean {
  return own.means !== undefined || selects(own)
}

/** Throws `Unreadable` unless the output gives the values for certain. An empty list needs evidence too. */
export function valuesBy({ means = {}, ...source }: OwnReading, fact: FactName, judged: Judged): string[] {
  const { only, ignore, exitCode, acceptStatus } = source
  const shows = (text: string): boolean => {
    const { answer, isAmbiguous } = judged({ only, ignore, exitCode, acceptStatus, expect: [text] })
    if (isAmbiguous && !selects(source))
      throw new Unreadable(`${sayText(text)} may be in the wrong value: add a selector, such as \`field\` or \`cell\``)
    return answer === true
  }
  const meant = Object.keys(means).filter(value => means[value]?.some(shows))
  if (!selects(source)) return valuesShown(meant, means, fact)
  const { answer, problem, exact } = judged({ ...source, count: `at least ${fact.isList ? 0 : 1}` }, true)
  const selected = exact?.values ?? []
  if (selected.length === 0 && fact.isList && meant.includes(emptyList)) return []
  if (answer !== true) throw new Unreadable(`it ${problem}`)
  const values = selected.map(value => translated(value, means, fact))
  return listOf(values, fact)
}

export function selects(source: Source): boolean {
  return hasSelector(source) || source.extract !== undefined
}

function valuesShown(meant: string[], means: Record<string, string[]>, fact: FactName): string[] {
  if (meant.length === 0) throw new Unreadable(`it shows none of ${sayNames(Object.values(means).flat())}`)
  return listOf(meant, fact)
}

/** The word for an empty list is no item of it. */
function listOf(values: string[], { isList }: FactName): string[] {
  if (isList && !values.includes(emptyList)) return values
  const value = onlyOne(values)
  return isList ? [] : [value]
}

function translated({ text, doubt }: Value, means: Record<string, string[]>, { values, isList }: FactName): string {
  if (doubt !== undefined) throw new Unreadable(`the value ${sayText(text)} ${doubt}`)
  const said = inOneLine(text)
  const meant = Object.keys(means).find(value => means[value]?.some(word => inOneLine(word) === said)) ?? said
  if (values && !values.includes(meant) && !(isList && meant === emptyList))
    throw new Unreadable(`it shows ${sayText(text)}, which \`means\` does not list`)
  return meant
}

function onlyOne(values: string[]): string {
  const [value, ...others] = new Set(values)
  if (value === undefined || others.length > 0) throw new Unreadable(`it shows ${sayNames(values)}, not one value`)
  return value
}
