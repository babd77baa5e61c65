// `npm test`: installs what it can, and runs every tier but the nightly one. `npm test -- TIER…` selects tiers; any
// words after them go to `haywire run`.
import { runTests } from './run-tests.ts'
import { script } from './stages.ts'
import { selectTiers, stagesOf } from './test-plan.ts'

const { wanted, rest } = selectTiers(process.argv.slice(2))
const stages = stagesOf(wanted)

await script(() =>
  runTests(stages, {
    strict: ['true', '1'].includes(process.env.CI ?? ''),
    // Without ssh, for example, a scenario writes no test data.
    useful: stages.some(({ needs }) => needs) ? ['programs'] : [],
    typed: rest,
  }),
)
