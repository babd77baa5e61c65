// Chooses the one control that an action names. If there is none, or more than one, it says what the page offers.
import type { TextPattern } from '../page-query.ts'
import { bareName, wholeName, type Control } from './controls.ts'
import type { Display } from './display.ts'
import { isBeside, isPlain, isVague, isWording } from './labels.ts'
import { headingOf, piecesIn, tableOf, type Piece } from './pieces.ts'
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
    const elsewhere = rowNames(matching({ action, name }, display))
    if (beside !== undefined && elsewhere.length > 0)
      throw new Error(`there is no ${called}${listed(', only beside', elsewhere, beside)}`)
    const names = display.controls.filter(({ kind }) => kinds[action].includes(kind)).map(one => nameOf(one, display))
    throw new Error(`there is no ${nouns[action]} ${called}${listed(', only', names, name)}`)
  }
  // The row that is meant may lack the control, while another row mentions its name.
  const rowName = beside ?? (hasName(only, name) ? undefined : name)
  const rows =
    rowName && placesOf(rowName, display).filter(({ row }) => row && only.row && tableOf(row) === tableOf(only.row))
  if (rows && new Set(rows.map(({ line }) => line)).size > 1) throw new Error(`several rows show ${say(rowName)}`)
  if (only.part.isDisabled) throw new Error(`${called} is disabled`)
  return only
}

/** The different controls that the action could mean. */
export function matching({ action, name, beside }: Wanted, display: Display): Control[] {
  const near = (words: TextPattern, controls: Control[]): Control[] => {
    const places = placesOf(words, display).filter(place => !isMention(place, display))
    return controls.filter(control => places.some(place => isBeside(place, control, display.pieces)))
  }
  const offered = display.controls.filter(({ kind }) => kinds[action].includes(kind))
  let found = offered.filter(control => hasName(control, name))
  if (action === 'tick' && found.length === 0) found = near(name, offered.filter(belongsToLine))
  if (beside !== undefined) found = near(beside, found)
  found = preferring(found, ({ part }) => part.around.some(({ isModal }) => isModal))
  // In a table, the state of a button must not select the row.
  if (new Set(found.flatMap(({ row }) => row ?? [])).size < 2) {
    found = preferring(found, ({ kind }) => kind !== 'clickable')
    if (beside === undefined) found = preferring(found, ({ part }) => !part.isDisabled && !part.isUnseen)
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
  return bareName(maskerFor(display)(name, kind === 'field' ? undefined : piece))
}

/** `, only "a", "b"`, beginning with the names that resemble the wanted one. Empty if there are none. */
export function listed(opening: string, names: string[], wanted: TextPattern): string {
  const isLike = (name: string): number => Number(name.toLowerCase().includes(String(wanted).toLowerCase()))
  const all = [...new Set(names)].filter(name => name !== '').toSorted((a, b) => isLike(b) - isLike(a))
  const more = all.length > listedNames ? ` and ${all.length - listedNames} more` : ''
  return all.length === 0 ? '' : `${opening} ${all.slice(0, listedNames).map(say).join(', ')}${more}`
}

function hasName({ names, part }: Control, wanted: TextPattern): boolean {
  return wanted === '' ? part.role === 'field' : names.some(name => isCalled(name, wanted, 'i'))
}

/** Case counts in the name of a row, because `Demo` and `demo` may be two accounts. */
function placesOf(wanted: TextPattern, { pieces }: Display): Piece[] {
  return pieces.filter(
    piece =>
      !piece.isUnseen &&
      (isCalled(wholeName(piece), wanted, '') || (piece.styled !== piece.text && isCalled(piece.styled, wanted, ''))),
  )
}

/** Whether its column refers to something other than the row itself, as Owner does. */
function isMention(piece: Piece, { pieces }: Display): boolean {
  const referring = /\b(?:owner|by|of|from|to|parent|group|peer|source|target|description|comment|notes?)\b/i
  return (
    piece.line.find(isWording) !== piece && (headingOf(piece, pieces) ?? []).some(({ text }) => referring.test(text))
  )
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
  return whole.test(name.replaceAll(/\s+/g, ' ').trim()) || whole.test(bareName(name))
}

function rowNameOf(control: Control, display: Display): string | undefined {
  const { pieces } = display
  const names = (control.row ? piecesIn(control.row.ref, pieces) : pieces).filter(
    one =>
      isBeside(one, control, pieces) &&
      isWording(one) &&
      !one.part.around.includes(control.part) &&
      !control.label.includes(one),
  )
  const first = names.find(one => isPlain(one) || one.cell !== control.cell) ?? names[0]
  return first && bareName(maskerFor(display)(wholeName(first), first))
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
  return typeof name === 'string' ? JSON.stringify(name) : String(name)
}
