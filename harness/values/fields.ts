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
  const saysSection = labelled.length > 1
  return {
    values: found.flatMap(one =>
      valuesOfCell(one.value, attribute, { place: placeOfField(one, saysSection), label, lines: one.lines }),
    ),
  }
}

export function placeOfField({ label, under }: Field, saysSection: boolean): string {
  const section = saysSection ? under.at(-1)?.replace(/[:：]$/, '') : undefined
  return section ? `${label} under ${section}` : label
}

/** The sections must come in this order, but others may be between them. */
function isWithin(sections: string[], under: string[]): boolean {
  let next = 0
  for (const heading of under) if (named(sections[next] ?? '\0', [heading], one => [one]).length > 0) next += 1
  return next >= sections.length
}
