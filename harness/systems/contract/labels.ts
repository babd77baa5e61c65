// The labels that Haywire expects on a product's pages and consoles and in its responses, each with its source. A
// target file can override them.
import type { Target } from '../../target/target.ts'
import { alternatives } from '../../text/words.ts'

export interface Word {
  /** several if releases differ; the most likely first */
  is: string | readonly [string, ...string[]]
  /** the document with its section, or a link */
  source: string
}

export type Words = Readonly<Record<string, Word>>
/** The labels as one cluster shows them. */
export type Wording<W extends Words = Words> = { readonly [key in keyof W]: readonly [string, ...string[]] }

/** Labels in the target file replace the product's defaults. */
export function wordingOf<W extends Words>(words: W, { words: own = {} }: Pick<Target, 'words'>): Wording<W> {
  return Object.fromEntries(
    Object.entries(words).map(([key, { is }]) => [key, own[key] === undefined ? [is].flat() : [own[key]]]),
  ) as unknown as Wording<W>
}

/** A pattern that matches any of the labels. */
export function anyOf(all: readonly string[]): RegExp {
  return new RegExp(alternatives(all))
}
