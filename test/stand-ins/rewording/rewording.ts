// A rewording of one simulator's console and pages, drawn from a seed.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { withColumn } from './columns.ts'
import { kinds, type Changes, type Draw, type Rule } from './rules.ts'
import { vocabularies, type Product } from './vocabularies.ts'

export interface Rewording {
  kinds: string[]
  /** the lines that a command now prints first and last, each with its line end, or empty */
  before: string
  after: string
  /** a part of a command's output */
  lines(text: string): string
  /** all of a command's output */
  console(text: string): string
  /** one text of a page */
  phrase(text: string): string
  /** the code of a page */
  page(html: string): string
}

/** Without a seed, nothing changes. A simulator takes its seed from the variable REWORDED. */
export function rewordingOf(product: Product, seed: number | string = process.env.REWORDED ?? ''): Rewording {
  const draw = drawFrom(`${product} ${seed}`)
  const usable = Object.keys(kinds).filter(kind => product === 'ssm' || kind !== 'empty lags')
  const drawn = seed === '' ? [] : Array.from({ length: draw.one([1, 2, 3]) }, () => draw.one(usable))
  const chosen = Object.entries(kinds).filter(([kind]) => drawn.includes(kind))
  const all = chosen.map(([, changesOf]) => changesOf(vocabularies[product], draw))
  const { before, after, column } = Object.assign({}, ...all) as Changes
  // A new line is found by the usual wording of the line before it, so those rules come first.
  const forConsole = all.flatMap(({ console = [] }) => console).toSorted((a, b) => addsLine(b) - addsLine(a))
  const forPages = all.flatMap(({ page = [] }) => page)
  const lines = (text: string): string => {
    const [end, own] = text.endsWith('\n') ? ['\n', text.slice(0, -1).split('\n')] : ['', text.split('\n')]
    return (column ? withColumn(own, column) : own).map(line => applied(forConsole, line)).join('\n') + end
  }
  const around = { before: before ? `${before}\n` : '', after: after ? `${after}\n` : '' }
  const notice = before ? { where: 'afterbegin', text: before } : after && { where: 'beforeend', text: after }
  const rules = forPages.map(([{ source, flags }, replacement]) => [source, flags, replacement])
  return {
    kinds: chosen.map(([kind]) => kind),
    ...around,
    lines,
    console: text => around.before + lines(text) + around.after,
    phrase: text => applied(forPages, text),
    page: html => (seed === '' ? html : html.replace(/(?=<\/body>)/, () => scriptWith({ rules, column, notice }))),
  }
}

function drawFrom(seed: string): Draw {
  let draws = 0
  const below = (limit: number): number =>
    createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() % limit
  return {
    one: all => all[below(all.length)]!,
    some(all) {
      const certain = below(all.length)
      return all.filter((_, index) => index === certain || below(2) === 0)
    },
  }
}

function addsLine([, replacement]: Rule): number {
  return Number(replacement.startsWith('$&\n'))
}

function applied(rules: Rule[], text: string): string {
  return rules.reduce(
    (changed, [pattern, replacement]) =>
      changed
        .split('\n')
        .map(line => line.replace(pattern, replacement))
        .join('\n'),
    text,
  )
}

function scriptWith(changes: object): string {
  const data = JSON.stringify(changes).replaceAll(/[&"<]|[^ -~]/gu, sign => `&#${sign.codePointAt(0)};`)
  return `<script data-changes="${data}">${readFileSync(new URL('in-page.js', import.meta.url), 'utf8')}</script>`
}
