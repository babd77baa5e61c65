// `npm run crash-test`: sets everything up and injects faults into Haywire itself.
import { script, shown } from './stages.ts'
import { codeOf, setUp } from './steps.ts'

await script(async () => ({
  code:
    (await setUp('ssm-twin')) || codeOf(await shown('crash test')`node bench/crash-test.ts ${process.argv.slice(2)}`),
}))
