// `npm run model`: compares Haywire's verdicts on model clusters with the truth. It needs no containers.
import { script, shown } from './stages.ts'
import { codeOf } from './steps.ts'

await script(async () => ({
  code: codeOf(await shown('model')`node test/model/campaign/main.ts ${process.argv.slice(2)}`),
}))
