// Reads the tables of a .docx file as Word displays them once all tracked changes are accepted.
import { DomUtils } from 'htmlparser2'
import { isHeading, nameIn } from '../headings.ts'
import { asSuperscript, isTooLarge, mostRows, NotImportable, textOf, tidied, tooManyCells } from '../table.ts'
import type { Cell, Note, Row, Table } from '../table.ts'
import { Numbering } from './word-numbering.ts'
import { at, byAttribute, childrenOf, isOn, nameOf, rootOf, valueAt, within, type Element } from './word-xml.ts'

/** Word's outline level for text that is no heading. */
const bodyLevel = 9
const characters: Record<string, string> = { br: '\n', cr: '\n', tab: ' ', ptab: ' ', noBreakHyphen: '-', sym: '□' }
const extras: Record<string, string> = {
  drawing: 'a picture',
  pict: 'a picture',
  object: 'an embedded file',
  altChunk: 'an embedded file',
  sym: 'a symbol',
  oMath: "an equation's layout",
  footnoteReference: 'a footnote',
  endnoteReference: 'a footnote',
  commentReference: 'a comment',
  hyperlink: 'a link',
}

export function readWord(xml: string, parts: Map<string, string>, note: Note): Table[] {
  // Parsing a table that is far too long would take seconds, and a gigabyte.
  if (xml.split('</w:tbl>').some(part => part.split('</w:tr>').length - 1 > mostRows))
    throw new NotImportable(`a table ${tooManyCells}`)
  const body = at(rootOf(xml), 'body')
  if (within(body, 'ins', 'del', 'moveTo').length > 0) note('Tracked changes were read as if they were all accepted')
  return new Reader(parts, note).tablesIn(body)
}

class Reader {
  readonly #numbering: Numbering
  readonly #styles: Map<string | undefined, Element>
  readonly #note: Note

  constructor(parts: Map<string, string>, note: Note) {
    this.#numbering = new Numbering(rootOf(parts.get('word/numbering.xml')))
    this.#styles = byAttribute(within(rootOf(parts.get('word/styles.xml')), 'style'), 'styleId')
    this.#note = note
  }

  tablesIn(body: Element | undefined): Table[] {
    const tables: Table[] = []
    let above: { heading?: string; paragraphs: string[] } = { paragraphs: [] }
    let headingLevel = 0
    for (const block of within(body, 'p', 'tbl')) {
      if (nameOf(block) === 'tbl') {
        const name = String(tables.length + 1)
        tables.push({ name, place: `table ${name}`, rows: this.#rowsOf(block, `table ${name}`), ...above })
        above = { paragraphs: [] }
        continue
      }
      if (within(block, 'tbl').length > 0) this.#note('A table in a text box was left out')
      const text = tidied(this.#paragraph(block).text)
      if (text === '') continue
      const level = this.#levelOf(block, text)
      const label = text.replace(/^[\d.]+ /, '')
      // A subheading such as "Preconditions" labels a part of the case.
      if (level !== undefined && above.heading && level > headingLevel && isHeading(label)) above.paragraphs.push(label)
      else if (level !== undefined) {
        above = { heading: text, paragraphs: [] }
        headingLevel = level
      } else {
        above.paragraphs.push(text)
        this.#note('Text outside the tables was left out, unless it is the heading or a labelled part of a case')
      }
    }
    return tables
  }

  #rowsOf(table: Element, place: string): Row[] {
    const rows: Row[] = []
    for (const row of within(table, 'tr')) {
      const cells: Cell[] = []
      const add = (cell: Cell, span: string): void => {
        if (isTooLarge(rows.length + 1, cells.length + Number(span)))
          throw new NotImportable(`${place} ${tooManyCells}`)
        cells.push(...Array.from({ length: Number(span) }, () => cell))
      }
      add({ text: '' }, valueAt(row, 'trPr', 'gridBefore') ?? '0')
      const isDeleted = at(row, 'trPr', 'del') !== undefined
      for (const cell of isDeleted ? [] : within(row, 'tc')) {
        const continues = (merge: string): boolean =>
          at(cell, 'tcPr', merge) !== undefined && valueAt(cell, 'tcPr', merge) !== 'restart'
        const above = continues('vMerge') ? rows.findLast(({ omitted }) => !omitted)?.cells[cells.length] : undefined
        const merged = continues('hMerge') ? cells.at(-1) : above
        add(merged ?? this.#cell(cell, place), valueAt(cell, 'tcPr', 'gridSpan') ?? '1')
      }
      rows.push({ place: `${place} row ${rows.length + 1}`, cells, ...(isDeleted && { omitted: 'deleted' }) })
    }
    return rows
  }

  #cell(cell: Element, place: string): Cell {
    const lines = within(cell, 'p', 'tbl').flatMap(block => {
      if (nameOf(block) === 'p') return this.#paragraph(block)
      this.#note('A table inside a cell became lines of text', place)
      return this.#rowsOf(block, place).map(({ cells }) => ({
        text: `${textOf(cells).replaceAll('\n', ' | ')}\n`,
        removed: cells.map(({ removed }) => removed).join(' '),
      }))
    })
    return {
      text: tidied(lines.map(({ text }) => text).join('')),
      removed: tidied(lines.map(({ removed }) => removed).join(' ')),
      extra: [...new Set(within(cell, ...Object.keys(extras)).map(found => extras[nameOf(found)]))].join(' and '),
    }
  }

  #paragraph(paragraph: Element): { text: string; removed: string } {
    const styles = this.#stylesOf(valueAt(paragraph, 'pPr', 'pStyle'))
    const read = { text: '', removed: '' }
    for (const run of within(paragraph, 'r', 'del', 'moveFrom').filter(found => nameOf(found) === 'r')) {
      const isRemoved = isStruckOrHidden([run, ...this.#stylesOf(valueAt(run, 'rPr', 'rStyle')), ...styles])
      read[isRemoved ? 'removed' : 'text'] += textIn(run)
    }
    // Without its mark, a paragraph runs on into the next one.
    if (within(at(paragraph, 'pPr', 'rPr'), 'del', 'moveFrom').length > 0) return read
    const numbered = (name: string): string | undefined =>
      valueAt(firstAt([paragraph, ...styles], 'pPr', 'numPr', name))
    const { label = '', isExact = true } = this.#numbering.next(numbered('numId'), Number(numbered('ilvl') ?? 0)) ?? {}
    if (!isExact) this.#note('Automatic numbers in unusual numerals are written in digits')
    const isGone = read.text.trim() === '' && (read.removed !== '' || isStruckOrHidden([at(paragraph, 'pPr')]))
    return isGone ? { text: '', removed: `${label} ${read.removed}` } : { ...read, text: `${label} ${read.text}\n` }
  }

  /** Undefined if it is no heading. People also make one by typing "TC-1 Failover" in bold. */
  #levelOf(paragraph: Element, text: string): number | undefined {
    const styles = this.#stylesOf(valueAt(paragraph, 'pPr', 'pStyle'))
    const level = Number(valueAt(firstAt([paragraph, ...styles], 'pPr', 'outlineLvl')))
    if (level < bodyLevel) return level
    const [named] = styles.flatMap(style => /^heading (\d)/i.exec(valueAt(style, 'name') ?? '')?.[1] ?? [])
    if (named) return Number(named) - 1
    const isBold = (run: Element): boolean => textIn(run).trim() === '' || isOn(firstAt([run, ...styles], 'rPr', 'b'))
    return /\D/.test(nameIn(text).id) && within(paragraph, 'r').every(isBold) ? bodyLevel : undefined
  }

  /** The style, and those that it is based on. */
  #stylesOf(id: string | undefined): Element[] {
    const ids = new Set([id])
    for (const one of ids) ids.add(valueAt(this.#styles.get(one), 'basedOn'))
    return [...ids].flatMap(one => this.#styles.get(one) ?? [])
  }
}

function textIn(run: Element): string {
  const text = childrenOf(run)
    .map(part => (nameOf(part) === 't' ? DomUtils.textContent(part) : (characters[nameOf(part)] ?? '')))
    .join('')
  return valueAt(run, 'rPr', 'vertAlign') === 'superscript' ? asSuperscript(text) : text
}

function isStruckOrHidden(formats: (Element | undefined)[]): boolean {
  return ['strike', 'dstrike', 'vanish'].some(name => isOn(firstAt(formats, 'rPr', name)))
}

function firstAt(formats: (Element | undefined)[], ...path: string[]): Element | undefined {
  return formats.map(format => at(format, ...path)).find(Boolean)
}
