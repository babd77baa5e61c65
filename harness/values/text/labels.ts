// Finds the label at the start of a line, and what sets it off from its value.
import { barredCells } from './bordered.ts'
import { hasLetterOrDigit, type Line } from './lines.ts'

/** Both parts keep their spaces. */
export interface Cut {
  label: string
  value: string
}

const longestLabel = 120

/** As in `State: up`, `State = up` and `State.... up`. In `error:no route: timeout`, the label ends earlier. */
export function atSeparator(text: string): Cut | undefined {
  const cut = cutAt(text, /:(?=\s|$)|：|(?<=\s)[=:]|=(?=\s|$)|\.{3,}(?: ?:)?|(?: \.){3,}(?: ?:)?/)
  const isEarlier = /^[\p{L}\p{N}_.-]+(?:=|:(?![:\d]))\S/u.test(cut?.label ?? '')
  return isEarlier || /[|│]/.test(cut?.label ?? '') ? undefined : cut
}

/** As in `role:master`. The colons of a time, an address or a URL are none. */
export function atTightSeparator(text: string): Cut | undefined {
  const cut = cutAt(text, /[:=]/)
  if (!cut || /[|│]/.test(cut.label)) return undefined
  const isAddress = /(?:^|\s)[\da-f]{1,4}$/i.test(cut.label) && /^[\da-f]{0,4}:/i.test(cut.value)
  return isAddress || cut.value.startsWith('//') || /(?:^|\s)[\d.]+$/.test(cut.label) ? undefined : cut
}

export function atGap(text: string): Cut | undefined {
  const cut = cutAt(text, /\t| {2}(?= *\S)/)
  return /[|│]/.test(cut?.label ?? '') || /^\s*[|│]/.test(cut?.value ?? '') ? undefined : cut
}

/** A row of two cells. */
export function atBar(line: Line): Cut | undefined {
  const [label = '', value, ...more] = barredCells(line)
  const isPair = value !== undefined && more.length === 0 && hasLetterOrDigit(label) && label.length <= longestLabel
  return isPair ? { label: label.replace(/:$/, ''), value } : undefined
}

function cutAt(text: string, separator: RegExp): Cut | undefined {
  const found = separator.exec(text.slice(0, 3 * longestLabel))
  if (!found) return undefined
  const label = text.slice(0, found.index)
  const isLabel = hasLetterOrDigit(label) && label.trimEnd().length <= longestLabel && !/\s\s|\t/.test(label.trim())
  return isLabel ? { label, value: text.slice(found.index + found[0].length) } : undefined
}
