// The fields that several types of event share.
import { z } from 'zod'
import type { Message, NestedText } from '../../message.ts'

/** Like `z.infer`, but editors and the API reference show the type's name instead of all its fields. */
export type ObjectOf<Schema> = { [Key in keyof z.infer<Schema>]: z.infer<Schema>[Key] }

export const t = z.number().describe("Milliseconds since the run's start, on one monotonic clock.")

export const limitValues = z
  .record(z.string(), z.number())
  .describe('Limits by name; a name ends in its unit: outageMs, loadPerSecond.')
/** The limits that a run is judged by, fixed before it starts. */
export type LimitValues = z.infer<typeof limitValues>

export const outcome = z.enum(['pass', 'fail', 'unknown'])
/** The result of an assertion or a check. `unknown` never counts as a pass. */
export type Outcome = z.infer<typeof outcome>

const text: z.ZodType<NestedText> = z
  .strictObject({
    id: z.string().optional().describe('The key of its translations. A nested text may have none.'),
    text: z.string().describe('The English, with the values filled in.'),
    values: z.record(z.string(), z.union([z.string(), z.number(), z.lazy(() => text)])).optional(),
  })
  .meta({ id: 'message' })

export const messages = z
  .array(text as z.ZodType<Message>)
  .meta({ id: 'messages', description: "The ids and values of the event's English sentences, for translation." })
  .optional()
