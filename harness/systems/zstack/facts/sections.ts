// Finds the sections of `zsha status` by the words of their headings, whatever their case and punctuation.
import type { Target } from '../../../target/target.ts'
import { Unreadable } from '../../../unreadable.ts'
import { endsOutput } from '../../transcripts/prompts.ts'
import { linesOf } from '../../transcripts/transcript.ts'
import { wordingFor, type ZstackWording } from '../labels.ts'
import { sectionNames, type SectionName } from '../parse/status.ts'

interface Section {
  /** undefined if Haywire does not know its heading */
  name: SectionName | undefined
  lines: string[]
}

export class Sections {
  /** trimmed, without blank lines */
  readonly lines: string[]
  readonly #wording: ZstackWording
  readonly #sections: Section[] = []

  constructor(printed: string, target: Pick<Target, 'words'>) {
    this.#wording = wordingFor(target)
    this.lines = linesOf(printed).flatMap(({ text }) => text.trim() || [])
    const names = this.lines.map(line => sectionNames.find(name => this.#isHeading(line, name)))
    const marker = markerOf(this.lines[names.findIndex(Boolean)] ?? '')
    for (const [index, line] of this.lines.entries()) {
      const name = names[index]
      if (name ?? (marker !== '' && markerOf(line) === marker)) this.#sections.push({ name, lines: [] })
      else if (!endsOutput(line) && !/^[-=+*_|\s]+$/.test(line)) this.#sections.at(-1)?.lines.push(line)
    }
  }

  /** A section that seems to be missing may then be one of those. */
  get hasUnknown(): boolean {
    return this.#sections.some(({ name }) => name === undefined)
  }

  /** Undefined if this version prints no such section. */
  optional(name: SectionName): string[] | undefined {
    if (this.#sections.length === 0) return this.required(name)
    const [section, second] = this.#sections.filter(one => one.name === name)
    if (second) throw new Unreadable(`it has the heading "${this.#wording[name][0]}" twice`)
    return section?.lines
  }

  required(name: SectionName): string[] {
    const lines = this.#sections.some(one => one.name === name) && this.optional(name)
    if (!lines) throw new Unreadable(`it has no heading "${this.#wording[name][0]}" (the label \`${name}\`)`)
    return lines
  }

  #isHeading(line: string, name: SectionName): boolean {
    return this.#wording[name].some(heading => {
      const withoutProduct = heading.replace(/^ZStack /, '')
      return withoutProduct === heading ? isSame(line, heading) : gistOf(line).endsWith(gistOf(withoutProduct))
    })
  }
}

/** Whether two texts differ only in case, punctuation and spacing. */
export function isSame(one: string, other: string): boolean {
  return one === other || (gistOf(one) !== '' && gistOf(one) === gistOf(other))
}

/** A question mark is kept: `running?` is not `running`. */
function gistOf(text: string): string {
  return text.toLowerCase().replaceAll(/[^\p{L}\p{N}?]/gu, '')
}

/** The punctuation with which a heading begins, such as `>>>`. A single character may begin any other line too. */
function markerOf(line: string): string {
  return /^[^\p{L}\p{N}\s]{2,}(?=\s*\p{L})/u.exec(line)?.[0] ?? ''
}
