// Prompts for a power driver, and for the settings that its schema requires.
import { z } from 'zod'
import { powerSchema } from '../../../harness/access/power/index.ts'
import type { TargetNode } from '../../../harness/target/target.ts'
import type { Answers } from './answers.ts'
import { askFenceAgent } from './fence-agent.ts'

type JsonSchema = z.core.JSONSchema.BaseSchema

/** The drivers for real machines. */
const drivers = ['ipmi', 'redfish', 'libvirt', 'fence-agent', 'commands', 'manual']

/** Without prompts, the settings come from --set. */
export async function askPower(answers: Answers): Promise<void> {
  if (!answers.asker || answers.get('power') !== undefined) return
  const driver = await answers.asker.ask(`Power driver (${drivers.join(', ')}; Enter to skip)`, '')
  const schema = (z.toJSONSchema(powerSchema, { io: 'input' }).oneOf as JsonSchema[]).find(
    ({ properties }) => (properties?.driver as JsonSchema | undefined)?.const === driver,
  )
  if (!schema || !drivers.includes(driver)) return
  answers.set('power.driver', driver)
  const nodes = (answers.get('nodes') as TargetNode[]).map(({ name }) => name)
  if (driver === 'fence-agent') await askFenceAgent(nodes, answers)
  else await askRequired(schema, 'power', nodes, answers)
}

async function askRequired(schema: JsonSchema, at: string, nodes: string[], answers: Answers): Promise<void> {
  for (const key of schema.required ?? []) {
    const value = schema.properties?.[key] as JsonSchema
    if (value.const !== undefined) continue
    const ofEachNode = value.additionalProperties
    const places = typeof ofEachNode === 'object' ? nodes.map(node => `${at}.${key}.${node}`) : [`${at}.${key}`]
    for (const place of places)
      await askValue(typeof ofEachNode === 'object' ? ofEachNode : value, place, nodes, answers)
  }
}

async function askValue(schema: JsonSchema, key: string, nodes: string[], answers: Answers): Promise<void> {
  if (schema.type === 'object') return askRequired(schema, key, nodes, answers)
  await answers.ask({ key, asks: key, ...(schema.pattern?.startsWith('^(env:') ? { secret: true } : {}) })
}
