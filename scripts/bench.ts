// `npm run bench`: sets everything up and benchmarks Haywire itself.
import { script, shown } from './stages.ts'
import { codeOf, setUp } from './steps.ts'

await script(async () => ({
  code: (await setUp('ssm-twin')) || codeOf(await shown('bench')`node bench/main.ts ${process.argv.slice(2)}`),
}))
