// The schema of one line of a history. `npm run schemas` writes history.schema.json from it. Other code imports only
// types from this folder, so that reading a history does not load zod.
import { z } from 'zod'
import { callSamples } from './call-samples.ts'
import { endpointSamples } from './endpoint-samples.ts'
import { faultEvent, powerEvent } from './fault.ts'
import { machineSamples } from './machine-samples.ts'
import { opEvent } from './operation.ts'
import { pauseEvent, remarkEvent } from './presenter.ts'
import { productSamples } from './product-samples.ts'
import { progressSamples } from './progress-samples.ts'
import { readingSamples } from './reading-samples.ts'
import { roleSamples } from './role-samples.ts'
import { runEvent, endEvent } from './run.ts'
import { failedSample, type SampleEvent } from './sample.ts'
import { scenarioEvent, verdictEvent } from './scenario.ts'
import { stepEvent } from './step.ts'
import { testPlanEvent } from './test-plan.ts'

const events = [
  runEvent,
  endEvent,
  scenarioEvent,
  verdictEvent,
  stepEvent,
  faultEvent,
  powerEvent,
  opEvent,
  pauseEvent,
  remarkEvent,
  testPlanEvent,
]

/** One line of `history.jsonl`. Its `type` tells which kind of event it is. */
export type HistoryEvent = z.infer<(typeof events)[number]> | SampleEvent

export const historyLineSchema: z.ZodType = z
  .union([
    ...events,
    failedSample,
    ...endpointSamples,
    ...machineSamples,
    ...readingSamples,
    ...roleSamples,
    ...productSamples,
    ...callSamples,
    ...progressSamples,
  ])
  .meta({
    title: "One line of a run's history.jsonl",
    description: 'The append-only event log of a run, with one JSON object per line. The checks need no other input.',
  })
