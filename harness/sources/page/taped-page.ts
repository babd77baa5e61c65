// How the page of a source goes on the tape of a saved check: as the text, tables and fields that were read from it.
import { saySource } from '../../source.ts'
import { currentTape, taped, untaped, type Kept, type Question } from '../../tape.ts'
import type { Output } from '../output.ts'
import { filledIn, type Place } from '../placeholders.ts'
import type { Visit } from './page-visit.ts'
import { leastCharacters } from '../../values/masked.ts'

export function pageQuestion({ source, url, isValue }: Visit, place: Place): Question {
  const { steps, module, xpath, cell, field, absent, only, ignore, extract, equals, oneOf, noneOf, count } = source
  const way = filledIn(saySource({ page: url, steps, module }), place)
  return {
    at: 'the browser',
    ask: xpath === undefined ? way : `${way}, with its HTML`,
    // These decide which tables are scrolled and paged through.
    only: JSON.stringify({ isValue, cell, field, absent, only, ignore, extract, equals, oneOf, noneOf, count }),
  }
}

export function keptPage({ picture: _, masked, styled, ...output }: Output): Kept {
  const { tables = [], fields = [] } = output.layout ?? {}
  const cells = [...tables.flatMap(({ rows }) => rows.flatMap(row => row.cells)), ...fields.map(({ value }) => value)]
  return {
    answer: masked === undefined ? { ...output, styled } : { ...output, text: masked },
    isWhole: output.incomplete === undefined && tables.every(({ doubt, gap }) => (doubt ?? gap) === undefined),
    secrets: cells
      .flatMap(({ isSecret, text, titles = [] }) => (isSecret ? [text, ...titles] : []))
      .filter(({ length }) => length >= leastCharacters),
  }
}

/** Reads a built-in page as a source's selectors need it. A recording always does, since a replay may add selectors. */
export async function layoutOnTape(
  page: string,
  isNeeded: boolean,
  read: () => Promise<Output>,
): Promise<Output | undefined> {
  if (!isNeeded && currentTape()?.isReplay !== false) return undefined
  const question = { at: 'the browser', ask: `the layout of ${page}` }
  const output = await taped(
    () => question,
    () => untaped(read),
    keptPage,
  )
  return isNeeded ? output : undefined
}
