// Selects the fields that have a label, within the sections that the user names.
import { valuesOfCell } from './attributes.ts'
import type { Selector } from './exact-read.ts'
import { hiddenField, Outline } from './field-gaps.ts'
import type { Field } from './layout.ts'
import { absent, named, plainName, sayNames, sayText, type Selection } from './selection.ts'

/** It is made once for an output, because a listing tries a selector for each of its values. */
export class Fields {
  readonly #all: Field[]
  /** by each heading above them, and by their labels, in small letters */
  readonly #bySection = new Map<string, Field[]>()
  readonly #byLabel = new Map<string, Field[]>()
  readonly #selections = new Map<string, Selection>()
  readonly #output: { text: string; shown: string }
  #outline: Outline | undefined
  readonly #labelled = new Map<string, { alike: Set<Field>; placeOf: (field: Field) => string }>()

  constructor(all: Field[], output: { text: string; shown: string }) {
    this.#all = all
    this.#output = output
    for (const field of all) {
      for (const key of new Set(field.under.map(keyOf))) this.#bySection.getOrInsert(key, []).push(field)
      for (const key of labelsOf(field).map(keyOf)) this.#byLabel.getOrInsert(key, []).push(field)
    }
  }

  select({ field, attribute }: Selector): Selection {
    return this.#selections.getOrInsertComputed(JSON.stringify([field, attribute]), () =>
      this.#select({ field, attribute }),
    )
  }

  #select({ field = [], attribute }: Selector): Selection {
    const [sections, label = ''] = [field.slice(0, -1), field.at(-1)]
    const { alike, placeOf } = this.labelled(label)
    if (alike.size === 0) {
      const labels = this.#all.map(one => one.label)
      return absent(
        `showed no field "${label}", ${labels.length > 0 ? `only ${sayNames(labels)}` : `but ${sayText(this.#output.shown)}`}`,
      )
    }
    const within = this.#within(sections)
    const found = within.filter(one => alike.has(one))
    if (found.length === 0) {
      const others = sayNames([...alike].flatMap(({ under }) => under))
      return absent(`showed no field "${label}" under ${sayNames(sections)}, only under ${others}`)
    }
    const outline =
      sections.length > 0 ? new Outline(within, '') : (this.#outline ??= new Outline(within, this.#output.text))
    const section = outline.sectionWithout(found)
    const advice = 'name the section of the others in `field`, or add `count`'
    return {
      values: found.flatMap(one =>
        valuesOfCell(one.value, attribute, { place: placeOf(one), label, lines: one.lines }),
      ),
      gap: hiddenField(plainName(label), within, found),
      ...(section && { skipped: { said: `showed no "${label}" under ${sayText(section)}`, advice } }),
    }
  }

  /** The fields with this label, and what tells each from the others. */
  labelled(label: string): { alike: Set<Field>; placeOf: (field: Field) => string } {
    return this.#labelled.getOrInsertComputed(label, () => {
      const alike = named(label, this.#byLabel.get(keyOf(label)) ?? [], labelsOf)
      return { alike: new Set(alike), placeOf: placesAmong(alike) }
    })
  }

  /** The sections must come in this order, but others may be between them. */
  #within(sections: string[]): Field[] {
    const keys = sections.map(keyOf)
    const [fewest = this.#all] = keys.map(key => this.#bySection.get(key) ?? []).toSorted((a, b) => a.length - b.length)
    const passed = (count: number, heading: string): number => count + Number(keyOf(heading) === keys[count])
    return keys.length === 0 ? fewest : fewest.filter(({ under }) => under.reduce(passed, 0) === keys.length)
  }
}

function labelsOf({ label, longLabel }: Field): string[] {
  return longLabel === undefined ? [label] : [label, longLabel]
}

function keyOf(heading: string): string {
  return plainName(heading).toLowerCase()
}

/** Names a field by the section that the fewest with its label share: a real heading if possible, and the innermost. */
function placesAmong(alike: Field[]): (field: Field) => string {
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
