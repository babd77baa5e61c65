// Reads details.yaml in any encoding, and reports mistakes with their line numbers.
import { dirname, resolve } from 'node:path'
import { pictureIn, type Picture } from '../../../reports/acceptance/picture.ts'
import { detailsSchema, type Details } from '../../../reports/acceptance/details.ts'
import type { AcceptanceReport } from '../../../reports/acceptance/report.ts'
import { oneLine } from '../../../reports/redact.ts'
import { detailsAliases } from '../../aliases.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import type { Format } from '../../input/content.ts'
import { readAs, type ParseResult } from '../../input/read.ts'
import { parseAsTyped, parseSource, readLimited, type YamlSource } from '../../input/source.ts'

const format: Format<Details> = {
  schema: detailsSchema,
  aliases: detailsAliases,
  kindOf: (_path, constrained) => (constrained ? 'name' : 'prose'),
}

/** Throws ExitError 2. */
export function readDetails(path: string): Details {
  const bytes = readLimited(path)
  // Prose may look like damaged syntax, as in `- ISO9001：2015`, so a file that is valid as typed is not repaired.
  const typed = parseAsTyped(bytes, path)
  const asTyped = typed && detailsIn(typed)
  const read = asTyped && 'value' in asTyped ? asTyped : detailsIn(parseSource(bytes, path))
  if ('value' in read) return read.value
  const hint = 'Run `haywire acceptance-report --example` for a commented example.'
  throw new ExitError(exitCodes.usage, `${path}:\n${read.mistakes}\n${hint}`)
}

/** `logo` is relative to the details file. Throws ExitError 2. */
export function readLogo(detailsPath: string, logo: string): Picture {
  const path = resolve(dirname(detailsPath), logo.replaceAll('\\', '/'))
  const found = pictureIn(Buffer.from(readLimited(path)))
  if (!found) throw new ExitError(exitCodes.usage, `the logo ${path} is not a PNG or JPEG picture. Save it as a PNG.`)
  return found
}

/** One line for each entry of `nodes` that names no node of the runs, and so is not in the report. */
export function unknownNodes({ details, runs }: AcceptanceReport): string[] {
  const names = [...new Set(runs.flatMap(({ report }) => report.target.nodes.map(({ name }) => name)))]
  return Object.keys(details.nodes ?? {})
    .filter(name => !names.includes(name))
    .map(name => oneLine(`--details: nodes.${name} is not in the report, because the nodes are: ${names.join(', ')}`))
}

function detailsIn(source: YamlSource): ParseResult<Details> {
  return readAs(source, format, content => filledIn(content ?? {}))
}

/** Treats a key without a value as omitted, so that its line stays blank in the report. */
function filledIn(content: unknown): unknown {
  if (Array.isArray(content)) return content.map(filledIn)
  if (typeof content !== 'object' || content === null) return content
  return Object.fromEntries(
    Object.entries(content).flatMap(([key, value]) => (value === null ? [] : [[key, filledIn(value)]])),
  )
}
