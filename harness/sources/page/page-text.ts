// What a source's output says about a displayed page, and about several views of it together.
import type { Display } from '../../access/browser/display/display.ts'
import type { Part } from '../../access/browser/display/parts.ts'
import { maskedTextOf, offeredOn, styledTextOf, textOf, uncheckedOn } from '../../access/browser/display/text.ts'
import { treeOf } from '../../access/browser/display/tree.ts'
import { loginWords } from '../../text/word-lists.ts'
import { around, type Shown } from '../../values/html/shown.ts'
import { structureOf, type FoundTable, type Structure } from '../../values/html/structure.ts'
import type { Output } from '../output.ts'

/** The page at one moment. Rows that were read at other moments are added to its output and its tables. */
export interface View {
  display: Display
  output: Output
  structure: Structure
  parts: Map<Shown, Part>
  /** it has rows that were out of view */
  isScrolled?: boolean
}

type Line = Record<'text' | 'masked' | 'styled', string>

export function viewOf(display: Display): View {
  const { root, parts } = treeOf(display)
  return { display, output: outputOf(display), structure: structureOf(root), parts }
}

/** The same table in another view. Its element may have been drawn again. */
export function counterpartOf(table: FoundTable, own: View, other: View): FoundTable | undefined {
  const kindOf = ({ columns, element }: FoundTable): string =>
    `${around(element).length} ${columns.flatMap(names => names.slice(0, 1)).join('\n')}`
  const alike = ({ structure }: View): FoundTable[] => structure.tables.filter(one => kindOf(one) === kindOf(table))
  return alike(other)[alike(own).indexOf(table)]
}

/** Puts each new line before the known line that follows it. The `rows` are new even if they look like known ones. */
export function merged(known: Output, further: Output, rows: string[] = []): Output {
  const lines = linesOf(known)
  const places = new Map(lines.map(({ text }, index) => [text, index]))
  for (const row of rows) places.delete(row)
  const added = new Map<number, Line[]>()
  let at = lines.length
  for (const line of linesOf(further).toReversed()) {
    at = Math.min(at, places.get(line.text) ?? at)
    if (!places.has(line.text)) added.set(at, [line, ...(added.get(at) ?? [])])
  }
  const whole = [...lines, undefined].flatMap((line, index) => [...(added.get(index) ?? []), line ?? []].flat())
  const all = (form: keyof Line): string => whole.map(line => line[form]).join('\n')
  const unchecked = [...new Set([known, further].flatMap(one => one.unchecked ?? []))]
  const incomplete = known.incomplete ?? further.incomplete
  return {
    ...known,
    text: all('text'),
    masked: all('masked'),
    styled: all('styled'),
    unchecked,
    ...(incomplete && { incomplete }),
  }
}

function outputOf(display: Display): Output {
  const text = textOf(display)
  const passwords = display.controls.filter(({ part }) => part.role === 'password')
  return {
    text,
    masked: maskedTextOf(display),
    styled: styledTextOf(display),
    unchecked: uncheckedOn(display),
    controls: offeredOn(display),
    ...(passwords.length === 1 && loginWords.test(text) && { loginPage: text }),
  }
}

function linesOf({ text, masked = text, styled = text }: Output): Line[] {
  const [maskedLines, styledLines] = [masked.split('\n'), styled.split('\n')]
  return text
    .split('\n')
    .map((line, at) => ({ text: line, masked: maskedLines[at] ?? '', styled: styledLines[at] ?? '' }))
}
