// Takes the text of a cell or field as a value, or its title, class or colour.
import type { Selector } from './exact-read.ts'
import type { Cell } from './layout.ts'
import type { Value } from './selection.ts'

const pictured = 'is only an icon or a colour: compare its `attribute`'
const colourless = 'is not known for a `url` or an image file'

/** Each of several titles or colours is a value, so that a green tick cannot hide a red dot. */
export function valuesOfCell(
  { text, doubt, titles, classes, colours, isPicture, isSecret }: Cell,
  attribute: Selector['attribute'],
  where: Pick<Value, 'place' | 'label' | 'lines'>,
): Value[] {
  if (attribute === undefined) return [{ ...where, text, doubt: doubt ?? (isPicture ? pictured : undefined), isSecret }]
  const place = `${attribute} of ${where.place}`
  const all = { title: titles, class: classes, colour: colours }[attribute] ?? []
  if (attribute === 'class') return [{ ...where, place, text: all.join(' '), classes: all, doubt }]
  const isUnknown = attribute === 'colour' && (colours === undefined || (isPicture && colours.length === 0))
  const own = { doubt: doubt ?? (isUnknown ? colourless : undefined), isSecret: isSecret && attribute === 'title' }
  return (all.length > 0 ? all : ['']).map(one => ({ ...where, place, text: one, ...own }))
}
