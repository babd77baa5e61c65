// The kinds of rewording. Each draws its details from a seed, and changes how a fact is written but never the fact.
import type { Vocabulary } from './vocabularies.ts'

export type Rule = [pattern: RegExp, replacement: string]

export interface Changes {
  /** for each line of a console */
  console?: Rule[]
  /** for each text of a page */
  page?: Rule[]
  before?: string
  after?: string
  /** a new column of every table, and whether it comes second or last */
  column?: { head: string; cell: string; isLast: boolean }
}

export interface Draw {
  one<T>(all: readonly T[]): T
  /** at least one of them */
  some<T>(all: readonly T[]): T[]
}

const notices = ['Note: this command will be renamed in a later release.', 'Session 4 of 10', 'Audit logging is on.']

export const kinds: Record<string, (words: Vocabulary, draw: Draw) => Changes> = {
  punctuation: ({ labels }, draw) => ({
    console: draw.some<Rule>([
      [/\.\.\.$/, '.'],
      [/(?<=^\p{L}[\p{L} ]+ \p{L}+)\.$/u, ''],
      [/^(\p{L}[\p{L}:]+(?: [\p{L}:]+){3,}(?<!:))$/u, '$1.'],
      [/(?<=\p{L}) - (?=\p{L})/u, ', '],
      [/^(\p{L}[\p{L} ]+):$/u, '$1'],
      [/^>>>(.*)$/, '>>> $1:'],
      [/^(\S+) : /, '$1: '],
    ]),
    page: draw.some<Rule>([
      [/^(\p{Lu}\p{Ll}+(?: \p{L}+){3,})$/u, '$1.'],
      [/(?<=\p{Ll} \p{Ll}+)\.$/u, '!'],
      [/(?<=\p{L}): $/u, ' '],
      [new RegExp(`^(${Object.keys(labels).map(RegExp.escape).join('|')})(?= \\d|$)`), '$1:'],
    ]),
  }),
  'letter case': ({ labels, states }, draw) => {
    const cased = draw.one([(text: string) => text.toUpperCase(), (text: string) => text.toLowerCase()])
    const texts = draw.some([...Object.keys(labels), ...Object.keys(states)])
    return everywhere(texts.map(text => [whole(text), cased(text)]))
  },
  spacing: (_, draw) => ({
    console: draw.some<Rule>([
      [/^( +)/, '$1$1'],
      [/(?<=\p{L}): (?=\S)/u, ':   '],
      [/^$/, '\n'],
      [/(?<=\S)$/, '  '],
    ]),
  }),
  'added line': ({ addedAfter }, draw) => ({
    console: draw.some(addedAfter).map(([line, added]) => [line, `$&\n${added}`]),
    ...draw.one([{ before: draw.one(notices) }, { after: draw.one(notices) }, {}]),
  }),
  'added column': (_, draw) => ({
    column: { head: draw.one(['Site', 'Zone', 'Origin']), cell: 'default', isLast: draw.one([true, false]) },
  }),
  'empty lags': () => ({ console: [[/(?<=\| +)0(?= \||$)/g, ' ']] }),
  'product name': ({ names: [name, ...others] }, draw) => everywhere([[whole(name), draw.one(others)]]),
  'other sentences': ({ sentences }, draw) => everywhere(synonyms(draw.some(Object.entries(sentences)), draw)),
  'other label': ({ labels }, draw) => everywhere(synonyms([draw.one(Object.entries(labels))], draw)),
  'other state': ({ states }, draw) => everywhere(synonyms([draw.one(Object.entries(states))], draw)),
}

function everywhere(rules: Rule[]): Changes {
  return { console: rules, page: rules }
}

function synonyms(entries: [string, string[]][], draw: Draw): Rule[] {
  return entries.map(([text, others]) => [whole(text), draw.one(others)])
}

function whole(text: string): RegExp {
  return new RegExp(String.raw`(?<![\w-])${RegExp.escape(text)}(?![\w-])`, 'g')
}
