// Takes the text of a cell or field as a value, or its title, class or colour.
import type { Selector } from './exact-read.ts'
import type { Cell } from './layout.ts'
import type { Value } from './selection.ts'

/** Each of several titles or colours is a value, so that a green tick cannot hide a red dot. */
export function valuesOfCell(
  { text, doubt, titles, classes, colours }: Cell,
  attribute: Selector['attribute'],
  where: Pick<Value, 'place' | 'label' | 'lines'>,
): Value[] {
  if (attribute === undefined) return [{ ...where, text, doubt }]
  const place = `${attribute} of ${where.place}`
  const all = { title: titles, class: classes, colour: colours }[attribute] ?? []
  if (attribute === 'class') return [{ ...where, place, text: all.join(' '), classes: all, doubt }]
  return (all.length > 0 ? all : ['']).map(one => ({ ...where, place, text: one, doubt }))
}
