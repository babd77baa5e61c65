// The samples of what a scenario reads before, during and after its faults.
import { z } from 'zod'
import { sample } from './sample.ts'

const reading = {
  reading: z.string().describe('The name of the page, console command or API response.'),
  called: z.string().describe('Its display name.'),
  unread: z.string().optional().describe('Why it could not be read.'),
  waitedMs: z.number().optional().describe('How long Haywire waited for it in vain.'),
  contradiction: z.string().optional().describe('How it contradicts another view of the same thing.'),
  clock: z.object({}).optional().describe('Its clock: `aheadMs` of the test host, within `errorMs`.'),
}

const observation = z
  .strictObject({ ...sample, probe: z.string().regex(/^observation ".*"$/), node: z.string(), value: z.unknown() })
  .describe('A value that a scenario recorded for a custom check.')

const survivor = z
  .strictObject({
    ...sample,
    probe: z.literal('survivor'),
    node: z.string().optional(),
    value: z.strictObject({
      ...reading,
      facts: z
        .record(z.string(), z.string())
        .optional()
        .describe('What it shows, if that must not change while a node is lost.'),
      compared: z.string().optional().describe('A pattern for the names of the facts that must not change.'),
      working: z.array(z.string()).optional().describe('The nodes that it credits with work.'),
      noticeLimit: z.string().optional().describe('The limit within which it must stop crediting a lost node.'),
    }),
  })
  .describe('One attempt to read a page or command of the surviving nodes while a node is lost.')

const unlisted = z
  .strictObject({
    ...sample,
    probe: z.literal('unlisted'),
    value: z
      .strictObject({
        acknowledged: z.number().describe('How many records were acknowledged before the list.'),
        missing: z.array(z.string()).describe('The acknowledged records missing from the list.'),
      })
      .optional(),
    error: z.string().optional(),
    tookMs: z.number().optional(),
  })
  .describe("A client's list of records while a node is lost.")

const snapshot = z
  .strictObject({
    ...sample,
    probe: z.literal('face'),
    node: z.string().optional(),
    value: z.strictObject({
      ...reading,
      at: z.enum(['before', 'after']),
      facts: z.record(z.string(), z.string()).optional().describe('All its facts, by name.'),
      readAgain: z.literal(true).optional().describe('An earlier attempt differed or failed.'),
    }),
    tookMs: z.number().optional(),
  })
  .describe(
    'A state snapshot of one page, command or API response, before the first fault or after the last ' + 'heal.',
  )

export const readingSamples = [observation, survivor, unlisted, snapshot]
