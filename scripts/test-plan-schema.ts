// The JSON Schema of plan files, with which editors complete and check them.
import { builtInFaults } from '../app/catalogue/test-plan/faults.ts'
import { keysByAction, testPlanSchema } from '../app/catalogue/test-plan/schema.ts'
import { jsonSchemaOf, schemasIn, type JsonSchema } from '../app/input/content.ts'
import { systems } from '../harness/systems/index.ts'
import { asWritten } from './editor-schema.ts'

export function testPlanJsonSchema(): JsonSchema {
  const schema = asWritten(jsonSchemaOf(testPlanSchema), '#')
  const step = itemOf(itemOf(schema, 'cases'), 'steps')
  const faults = new Map(Object.keys(systems).flatMap(system => [...builtInFaults({ system })]))
  Object.assign(step.properties?.fault ?? {}, { examples: [...faults.keys()].toSorted() })
  step.oneOf = Object.keys(keysByAction).map(action => ({ required: [action] }))
  step.allOf = [...faults].flatMap(([name, { parameters }]) => {
    if (!parameters) return []
    const properties = Object.fromEntries(
      Object.entries(parameters).map(([key, { shown }]) => [key, { description: shown }]),
    )
    return {
      if: { not: { properties: { fault: { const: name } } } },
      else: { properties: { with: { properties, additionalProperties: false } } },
    }
  })
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A Haywire test plan',
    ...schema,
    patternProperties: { '^x-': {} },
  }
}

function itemOf({ properties }: JsonSchema, list: string): JsonSchema {
  return schemasIn(schemasIn(properties?.[list])[0]?.items)[0] ?? {}
}
