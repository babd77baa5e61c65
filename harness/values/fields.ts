// Selects the fields that have a label, within the sections that the user names.
import { valuesOfCell } from './attributes.ts'
import type { Selector } from './exact-read.ts'
import type { Field } from './layout.ts'
import { absent, named, sayNames, sayText, type Selection } from './selection.ts'

export function selectFields({ field = [], attribute }: Selector, fields: Field[], shown: string): Selection {
  const [sections, label = ''] = [field.slice(0, -1), field.at(-1)]
  const labelled = named(label, fields, one => [one.label])
  if (labelled.length === 0) {
    const instead = fields.length > 0 ? `only ${sayNames(fields.map(one => one.label))}` : `but ${sayText(shown)}`
    return absent(`showed no field "${label}", ${instead}`)
  }
  const found = labelled.filter(({ under }) => isWithin(sections, under))
  if (found.length === 0) {
    const others = sayNames(labelled.flatMap(({ under }) => under))
    return absent(`showed no field "${label}" under ${sayNames(sections)}, only under ${others}`)
  }
  const placeOf = placesAmong(labelled)
  return {
    values: found.flatMap(one => valuesOfCell(one.value, attribute, { place: placeOf(one), label, lines: one.lines })),
  }
}

/** Names a field by the section that the fewest with its label share: a real heading if possible, and the innermost. */
export function placesAmong(alike: Field[]): (field: Field) => string {
  const sharing = Map.groupBy(
    alike.flatMap(({ under }) => under),
    heading => heading,
  )
  const sharers = (heading: string): number => sharing.get(heading)?.length ?? 0
  const isPair = (heading: string): number => Number(/=|[:：]./.test(heading))
  return ({ label, under }) => {
    const [section] = under.toReversed().toSorted((a, b) => sharers(a) - sharers(b) || isPair(a) - isPair(b))
    return section && alike.length > 1 ? `${label} under ${section.replace(/[:：]$/, '')}` : label
  }
}

/** The sections must come in this order, but others may be between them. */
function isWithin(sections: string[], under: string[]): boolean {
  let next = 0
  for (const heading of under) if (named(sections[next] ?? '\0', [heading], one => [one]).length > 0) next += 1
  return next >= sections.length
}
