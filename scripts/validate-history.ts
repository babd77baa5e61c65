// `node scripts/validate-history.ts FILE…` checks every line of a history against the schema in the repository.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'

const schema = z.fromJSONSchema(
  JSON.parse(
    readFileSync(join(import.meta.dirname, '../harness/history.schema.json'), 'utf8'),
  ) as z.core.JSONSchema.JSONSchema,
)

/** The events that the schema rejects. */
export function notDescribed(events: unknown[]): unknown[] {
  return events.filter(event => !schema.safeParse(event).success)
}

if (import.meta.main)
  for (const path of process.argv.slice(2)) {
    const lines = readFileSync(path, 'utf8').trimEnd().split('\n')
    const refused = notDescribed(lines.map(line => JSON.parse(line) as unknown))
    if (refused.length === 0) continue
    process.exitCode = 1
    process.stdout.write(`${path}: ${refused.length} of ${lines.length} lines, such as ${JSON.stringify(refused[0])}\n`)
  }
