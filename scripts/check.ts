// `npm run check`: types, format, lint and unit tests.
import { runTests } from './run-tests.ts'
import { script } from './stages.ts'
import { stagesOf } from './test-plan.ts'

await script(() => runTests(stagesOf(['quick'])))
