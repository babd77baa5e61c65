// The samples that tell the terminal and the dashboard how far a run is.
import { z } from 'zod'
import type { ObjectOf } from './fields.ts'
import { sample } from './sample.ts'

const note = z.strictObject({
  id: z.string().describe('An activity of the runner, such as hold or health, or the id of a step.'),
  phase: z.enum(['begin', 'end']).optional(),
  observed: z.string().optional().describe('Why its wait goes on.'),
  repair: z.string().optional().describe('What its step cannot read, and what the target file needs.'),
})
export type ActivityNote = ObjectOf<typeof note>

const activity = z
  .strictObject({ ...sample, probe: z.literal('activity'), value: note })
  .describe('What the runner is doing or waiting for. No check reads it.')

const schedule = z
  .strictObject({
    ...sample,
    probe: z.literal('schedule'),
    value: z.array(z.strictObject({ id: z.string(), expectedMs: z.number(), startMs: z.number().optional() })),
  })
  .describe("The suite's scenarios in order, with their expected times. No check reads it.")

export const progressSamples = [activity, schedule]
