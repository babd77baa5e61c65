// Runs test stages on this machine, for `npm test`, `npm run check` and `npm run contracts`.
import { buildImages } from './steps.ts'
import { provide, type Need } from './test-needs.ts'
import type { TestStage } from './test-plan.ts'
import { runStages, type Machine, type Outcome } from './test-schedule.ts'
import { perform } from './test-work.ts'

interface Options {
  /** a skipped stage counts as failed; default: true */
  strict?: boolean
  /** installed if possible, though no stage depends on it */
  useful?: Need[]
  /** the user's options for `haywire run` */
  typed?: string[]
}

export function runTests(
  stages: TestStage[],
  { strict = true, useful = [], typed = [] }: Options = {},
): Promise<Outcome> {
  const machine: Machine = {
    lacks: provide([...useful, ...stages.flatMap(({ needs = [], partlyNeeds = [] }) => [...needs, ...partlyNeeds])]),
    build: async image => (await buildImages(image)) === 0,
    perform: stage => perform(stage, typed),
  }
  return runStages(stages, machine, { strict })
}
