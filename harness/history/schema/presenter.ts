// The events of a run that is shown to an audience.
import { z } from 'zod'
import { messages, t, type ObjectOf } from './fields.ts'
import { severities } from '../vocabulary.ts'

const endedBy = z.enum(['terminal', 'board', 'limit', 'end of the run'])
export type GoneOn = z.infer<typeof endedBy>

export const pauseEvent = z
  .strictObject({
    t,
    type: z.literal('pause'),
    messages,
    pause: z.string(),
    phase: z.enum(['begin', 'end']),
    at: z
      .enum(['fault', 'proof', 'task', 'question'])
      .optional()
      .describe('Before a fault, after assertions that passed, or for a person to do a task or answer a question.'),
    title: z.string().optional().describe('The fault that comes next, what has just been shown, or what is asked.'),
    expected: z.string().optional().describe('What the person who is asked should see.'),
    undoes: z.string().optional().describe('The fault that is undone next, by its id.'),
    promised: z.array(z.string()).optional().describe("What the product's documents guarantee for the next step."),
    limitMs: z.number().optional().describe('The pause ends automatically after this many milliseconds.'),
    by: endedBy.optional().describe('With end: what ended the pause.'),
  })
  .describe('The run paused for its presenter.')
export type PauseEvent = ObjectOf<typeof pauseEvent>

export const remarkEvent = z
  .strictObject({
    t,
    type: z.literal('remark'),
    who: z.string(),
    text: z.string(),
    severity: z.enum(severities).optional().describe('The severity of an open issue.'),
  })
  .describe('A remark that someone watching the run put on record.')
export type RemarkEvent = ObjectOf<typeof remarkEvent>
