// Finds the other names in a list of which the pattern of `primary` takes only one.
import { UserPattern } from '../text/user-pattern.ts'

/** No list of nodes is longer. */
const mostCharacters = 1000

/**
 * The items of the list that has the text at `start`, if it is in brackets, or is all that follows a label:
 * `Promoted: [ a b ]` and `Leader: a, b`. The cells of a row are no list.
 */
export function listAround(text: string, start: number): string[] {
  const [before, after] = [
    text.slice(Math.max(0, start - mostCharacters), start),
    text.slice(start, start + mostCharacters),
  ]
  const [opening, closing] = [/[[({]([^[\](){}]*)$/.exec(before), /^([^[\](){}]*)[\])}]/.exec(after)]
  if (opening && closing) return itemsOf(`${opening[1]}${closing[1]}`)
  const labelled = /(?::[ \t]|=)([^\n:=]*)$/.exec(before)
  const list = labelled ? `${labelled[1]}${/^[^\n;]*/.exec(after)?.[0]}`.trim() : ''
  return /\s\s|\t/.test(list) ? [] : itemsOf(list)
}

function itemsOf(list: string): string[] {
  const items = list.match(/[^\s,"']+/g) ?? []
  // A mark, as in `a* b`, may say which of them is the primary.
  return items.every(item => /^\w[\w.:@-]*$/.test(item) && !item.endsWith(':')) ? items : []
}

/** Whether the pattern needs a further entry, as `Order: (\S+),` does. It then picks one entry on purpose. */
export function needsSeveral(pattern: string, text: string, start: number, items: string[]): boolean {
  const from = Math.max(0, start - mostCharacters)
  const near = text.slice(from, start + mostCharacters)
  const whole = new RegExp(items.map(RegExp.escape).join(String.raw`[\s,"']+`), 'g')
  const list = near.matchAll(whole).find(({ 0: all, index }) => index + all.length > start - from)
  if (!list || list.index > start - from + 1) return false
  const [before, after] = [near.slice(0, list.index), near.slice(list.index + list[0].length)]
  const capturesIn = (entries: string): boolean =>
    `${before}${entries}${after}`.matchAll(new UserPattern(pattern, 'dgm')).some(({ indices }) => {
      const [first = 0, end = 0] = indices?.[1] ?? []
      return first < before.length + entries.length && end > before.length
    })
  // A pattern may also fail here because it needs text that is further away.
  return capturesIn(list[0]) && !items.some(capturesIn)
}
