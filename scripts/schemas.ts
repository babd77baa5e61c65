// `npm run schemas`: writes the published JSON Schemas from their zod schemas.
import { writeFileSync } from 'node:fs'
import { z } from 'zod'
import { historyLineSchema } from '../harness/history/schema/line.ts'
import { targetJsonSchema } from './target-schema.ts'
import { testPlanJsonSchema } from './test-plan-schema.ts'
import { withSharedSources } from './shared-sources.ts'

/** The content of each file, by its path from the project's root. */
export const jsonSchemas: Record<string, object> = {
  'harness/history.schema.json': z.toJSONSchema(historyLineSchema, { io: 'input' }),
  'harness/target.schema.json': withSharedSources(targetJsonSchema()),
  'harness/test-plan.schema.json': withSharedSources(testPlanJsonSchema()),
}

if (import.meta.main)
  for (const [path, schema] of Object.entries(jsonSchemas)) {
    writeFileSync(new URL(`../${path}`, import.meta.url), `${JSON.stringify(schema, null, 2)}\n`)
    process.stdout.write(`wrote ${path}\n`)
  }
