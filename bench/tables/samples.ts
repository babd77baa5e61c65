// Finds the table outputs among the tests of ntc-templates, from their parsed values and without Haywire's reader.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { parse } from 'yaml'

export interface Sample {
  /** `platform/file` */
  name: string
  text: string
  records: Parsed[]
}

/** The line of a record, and those of its values that are empty or in that line. */
export interface Parsed {
  line: string
  values: Record<string, string>
}

export const spaced = (text: string): string => text.trim().replaceAll(/\s+/g, ' ')

/** An output is a table if it has two records or more, and nine in ten have a line of their own. */
export function samplesIn(checkout: string): Sample[] {
  return globSync('tests/*/*/*.raw', { cwd: checkout })
    .toSorted()
    .flatMap(file => {
      const parsed = join(checkout, file.replace(/raw$/, 'yml'))
      if (!existsSync(parsed)) return []
      const text = readFileSync(join(checkout, file), 'utf8').replaceAll('\r', '')
      const all: Record<string, unknown>[] = parse(readFileSync(parsed, 'utf8'), { schema: 'failsafe' }).parsed_sample
      const records = located(all, text.split('\n'))
      const name = `${basename(dirname(dirname(file)))}/${basename(file, '.raw')}`
      return records.length >= Math.max(2, all.length * 0.9) ? [{ name, text, records }] : []
    })
}

/** A record's line is the next one with most of its values: at least two, two thirds, and a gap or bar but no label. */
function located(records: Record<string, unknown>[], lines: string[]): Parsed[] {
  const found: Parsed[] = []
  let next = 0
  for (const record of records) {
    const values = Object.entries(record).flatMap(([key, value]) =>
      typeof value === 'string' ? [[key, spaced(value)] as const] : [],
    )
    const filled = values.filter(([, value]) => value !== '')
    const scores = lines.slice(next, next + 60).map(line => {
      const isRow = /\S(?:\s{2}|\t)\s*\S|\|/.test(line) && !/\p{L} ?: /u.test(line)
      return isRow ? filled.filter(([, value]) => has(line, value)).length : 0
    })
    const best = Math.max(...scores)
    if (best < Math.max(2, (filled.length * 2) / 3)) continue
    next += scores.indexOf(best) + 1
    const line = lines[next - 1]!
    found.push({ line, values: Object.fromEntries(values.filter(([, value]) => value === '' || has(line, value))) })
  }
  return found
}

/** Whether a value is in a text, and not as a part of a longer word or number. */
export function has(text: string, value: string): boolean {
  const escaped = value.replaceAll(/[^\w ]/g, String.raw`\$&`)
  return new RegExp(`(?<![a-z\\d](?=[a-z\\d]))${escaped}(?!(?<=[a-z\\d])[a-z\\d])`, 'i').test(spaced(text))
}
