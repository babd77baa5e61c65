// Chooses the one control that an action names. If there is none, or more than one, it says what the page offers.
import { wordsAmong } from '../../../text/words.ts'
import type { TextPattern } from '../page-query.ts'
import { bareName, exactName, wholeName, type Control } from './controls.ts'
import type { Display } from './display.ts'
import { isBeside, isPlain, isVague, isWording } from './labels.ts'
import { hasClass } from './parts.ts'
import { piecesIn, tableOf, type Piece } from './pieces.ts'
import { columnOf, namesAmong, namesOfRow } from './row-names.ts'
import { maskerFor } from './secrets.ts'

export interface Wanted {
  action: 'click' | 'fill' | 'tick'
  /** To `fill`, an empty name means the page's only text field. */
  name: TextPattern
  beside?: TextPattern | undefined
}

const kinds = { click: ['button', 'box', 'clickable'], fill: ['field'], tick: ['box'] }
const nouns = { click: 'button or link', fill: 'field', tick: 'checkbox or radio button' }
const listedNames = 12

/** Throws unless exactly one control matches. */
export function choose(wanted: Wanted, display: Display): Control {
  const { action, name, beside } = wanted
  const found = matching(wanted, display)
  const [only] = found
  const called = `${say(name)}${beside === undefined ? '' : ` beside ${say(beside)}`}`
  const rowNames = (controls: Control[]): string[] => controls.flatMap(one => rowNameOf(one, display) ?? [])
  if (found.length > 1)
    throw new Error(`${called} matches ${found.length} times${listed(', beside', rowNames(found), name)}`)
  if (!only) {
    refuseMention(wanted, display)
    const elsewhere = rowNames(matching({ action, name }, display))
    if (beside !== undefined && elsewhere.length > 0)
      throw new Error(`there is no ${called}${listed(', only beside', elsewhere, beside)}`)
    const names = display.controls
      .filter(({ kind }) => kinds[action].includes(isEntry(kind) ? 'field' : kind))
      .map(one => nameOf(one, display))
    throw new Error(`there is no ${nouns[action]} ${called}${listed(', only', names, name)}`)
  }
  // The row that is meant may lack the control, while another row has the same name.
  const rowName = beside ?? (hasName(only, name) ? undefined : name)
  const rows =
    rowName &&
    placesOf(rowName, display).filter(
      place =>
        place.row &&
        only.row &&
        tableOf(place.row) === tableOf(only.row) &&
        (!shows(place, rowName) || namesOfRow(place, display.pieces).includes(place)),
    )
  if (rows && new Set(rows.map(({ line }) => line)).size > 1) throw new Error(`several rows show ${say(rowName)}`)
  if (only.part.isDisabled) throw new Error(`${called} is disabled`)
  return only
}

/** The different controls that the action could mean. */
export function matching({ action, name, beside }: Wanted, display: Display): Control[] {
  const near = (words: TextPattern, controls: Control[]): Control[] => {
    const places = placesOf(words, display)
    const isName = (place: Piece, control: Control): boolean =>
      isBeside(place, control, display.pieces) && (!shows(place, words) || rowNamesOf(control, display).includes(place))
    return controls.filter(control => places.some(place => isName(place, control)))
  }
  const offered = display.controls.filter(({ kind }) => kinds[action].includes(kind))
  let found = offered.filter(control => hasName(control, name) && !selectsOtherRow(control, display))
  if (action === 'fill' && found.length === 0 && name !== '')
    found = display.controls.filter(control => control.kind === 'select' && hasName(control, name))
  if (action === 'tick' && found.length === 0)
    found =
      beside === undefined
        ? near(name, offered.filter(belongsToLine))
        : offered.filter(one => isInColumn(name, one.piece, display))
  if (beside !== undefined) found = near(beside, found)
  found = preferring(found, ({ part }) => part.around.some(({ isModal }) => isModal))
  // A question beside its button covers nothing, and may repeat that button's name.
  found = preferring(found, ({ part }) => part.around.some(one => hasClass(one, /-popconfirm$/)))
  // In a table or list, the state of a button must not select the row.
  if (new Set(found.flatMap(({ row }) => row ?? [])).size < 2) {
    found = preferring(found, ({ kind }) => kind !== 'clickable')
    const isList = found.length > 1 && found.every(one => rowNamesOf(one, display).some(isPlain))
    if (beside === undefined && !isList) found = preferring(found, ({ part }) => !part.isDisabled && !part.isUnseen)
  }
  return found.filter((one, index) => !found.slice(0, index).some(other => isSame(one, other)))
}

/** The name that a step would use, without secrets. */
export function nameOf(control: Control, display: Display): string {
  const {
    kind,
    names: [name],
    piece,
  } = control
  if (name === undefined) return (kind === 'box' && rowNameOf(control, display)) || ''
  const masked = maskerFor(display)
  return isEntry(kind) ? bareName(masked(name, undefined)) : exactName(masked(name, piece))
}

/** `, only "a", "b"`, beginning with the names that resemble the wanted one. Empty if there are none. */
export function listed(opening: string, names: string[], wanted: TextPattern): string {
  const isLike = (name: string): number => Number(name.toLowerCase().includes(String(wanted).toLowerCase()))
  const all = [...new Set(names)].filter(name => name !== '').toSorted((a, b) => isLike(b) - isLike(a))
  const more = all.length > listedNames ? ` and ${all.length - listedNames} more` : ''
  return all.length === 0 ? '' : `${opening} ${all.slice(0, listedNames).map(say).join(', ')}${more}`
}

/** If the wanted text is in a row that has another name, throws an error that says how to choose that row. */
function refuseMention({ action, name, beside }: Wanted, display: Display): void {
  const { pieces, controls } = display
  const words = beside ?? name
  const offered =
    beside === undefined
      ? controls.filter(one =>
          action === 'tick'
            ? one.kind === 'box' && belongsToLine(one)
            : action === 'click' && selectsOtherRow(one, display),
        )
      : matching({ action, name }, display)
  for (const place of placesOf(words, display)) {
    const control = offered.find(one => isBeside(place, one, pieces))
    if (!control) continue
    const column = beside !== undefined || action === 'tick' ? columnOf(place, pieces) : undefined
    const names = [rowNameOf(control, display), column && `${bareName(column)}: ${String(words)}`]
    const advice = names.flatMap(one => (one ? say(one) : [])).join(' or ')
    if (advice) throw new Error(`${say(words)} is not the name of its row; if you mean that row, write ${advice}`)
  }
}

function isEntry(kind: Control['kind']): boolean {
  return kind === 'field' || kind === 'select'
}

function hasName({ names, part, kind }: Control, wanted: TextPattern): boolean {
  if (wanted === '') return part.role === 'field'
  return names.some(name => isCalled(name, wanted, 'i') || (isEntry(kind) && isCalled(bareName(name), wanted, 'i')))
}

/** A click on any text of a clickable row selects that row. */
function selectsOtherRow({ kind, piece, row }: Control, { pieces }: Display): boolean {
  if (kind !== 'clickable' || !piece?.owner || !row?.around.includes(piece.owner) || !isWording(piece)) return false
  return piece.cell?.role === 'cell' && !namesOfRow(piece, pieces).includes(piece)
}

/** The texts that are the wanted one, by themselves or with the heading of their column, as in `Owner: demo`. */
function placesOf(wanted: TextPattern, display: Display): Piece[] {
  const [, column, value] = (typeof wanted === 'string' && /^(.+?): (.+)$/.exec(wanted)) || []
  const isValue = (piece: Piece): boolean =>
    column !== undefined && value !== undefined && shows(piece, value) && isInColumn(column, piece, display)
  return display.pieces.filter(piece => !piece.isUnseen && (shows(piece, wanted) || isValue(piece)))
}

function isInColumn(column: TextPattern, piece: Piece | undefined, { pieces }: Display): boolean {
  return piece !== undefined && isCalled(bareName(columnOf(piece, pieces) ?? ''), column, 'i')
}

/** Case counts in the name of a row, because `Demo` and `demo` may be two accounts. */
function shows(piece: Piece, wanted: TextPattern): boolean {
  return isCalled(wholeName(piece), wanted, '') || (piece.styled !== piece.text && isCalled(piece.styled, wanted, ''))
}

function isCalled(name: string, wanted: TextPattern, flags: string): boolean {
  const whole =
    typeof wanted === 'string'
      ? new RegExp(
          `^${RegExp.escape(
            wanted
              .replaceAll(/\s+/g, ' ')
              .trim()
              .replace(/(?<=.)[:：]$/, ''),
          )}$`,
          flags,
        )
      : new RegExp(`^(?:${wanted.source})$`, `${wanted.flags.replaceAll(/[giy]/g, '')}i`)
  return (
    whole.test(name.replaceAll(/\s+/g, ' ').trim()) ||
    whole.test(typeof wanted === 'string' ? exactName(name) : bareName(name))
  )
}

function rowNameOf(control: Control, display: Display): string | undefined {
  const [first] = rowNamesOf(control, display)
  return first && exactName(maskerFor(display)(wholeName(first), first))
}

function rowNamesOf(control: Control, { pieces }: Display): Piece[] {
  const { row, part, label, cell } = control
  const texts = (piecesIn(row?.ref, pieces).find(one => !one.isUnseen)?.line ?? pieces).filter(
    one => isBeside(one, control, pieces) && isWording(one) && !(label.includes(one) && (!row || isVague(label))),
  )
  // The name of a row may itself be the link.
  const others = texts.filter(
    one => !one.part.around.includes(part) || (row && one.cell === texts[0]?.cell && columnOf(one, pieces)),
  )
  const names = namesAmong(others, pieces)
  const [first] = names
  // A link that follows a text may only be mentioned by it.
  if (!row && first && !isPlain(first) && first.line.slice(0, first.line.indexOf(first)).slice(-1).some(isPlain))
    return []
  // In a list inside a cell, the control belongs to its entry, and not to the row.
  const entry = row ? others.filter(one => one.cell === cell && isPlain(one)) : []
  const isInList = entry.length > 0 && piecesIn(cell?.ref, pieces).some(one => one.isBelow && isPlain(one))
  return isInList ? entry.slice(0, 1) : names
}

/** Whether any name beside a box may stand for it, because no label says that it means something else. */
function belongsToLine({ row, part, piece, label }: Control): boolean {
  if (isVague(label)) return true
  return !row && part.labels?.length === 0 && piece?.line.filter(({ kind }) => kind === 'box').length === 1
}

function preferring(controls: Control[], isBetter: (control: Control) => boolean): Control[] {
  return controls.some(isBetter) ? controls.filter(isBetter) : controls
}

/** A menu and a page often link to the same address. In two rows, a script may still tell such links apart. */
function isSame({ part, row }: Control, other: Control): boolean {
  if (part.ref === other.part.ref) return true
  if (part.url === undefined || part.url !== other.part.url) return false
  const isInOtherRow = row && other.row && row !== other.row && tableOf(row) === tableOf(other.row)
  return !isInOtherRow
}

function say(name: TextPattern): string {
  const names = typeof name === 'string' ? [name] : wordsAmong(name.source)
  return names?.map(one => JSON.stringify(one)).join(' or ') ?? String(name)
}
