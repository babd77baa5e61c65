// `npm run doctor`: checks this machine's prerequisites.
import { script, shown } from './stages.ts'
import { codeOf, haywire } from './steps.ts'

await script(async () => ({ code: codeOf(await shown('doctor')`${haywire} doctor ${process.argv.slice(2)}`) }))
