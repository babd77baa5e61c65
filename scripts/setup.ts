// `npm run setup`: installs and builds what the twins need. `npm run setup -- zstack-twin` selects one twin.
import { script } from './stages.ts'
import { setUp } from './steps.ts'

const [wanted = 'ssm-twin', ...more] = process.argv.slice(2)

await script(async () => ({ code: await setUp(wanted, ...more) }))
