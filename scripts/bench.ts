// `npm run bench`: sets everything up and benchmarks Haywire itself.
import { fileParts, partsNamed } from '../bench/file-parts.ts'
import { script, shown } from './stages.ts'
import { codeOf, installTestPrograms, setUp } from './steps.ts'

const named = partsNamed()
const needsEngine = named.length === 0 || named.some(name => !Object.hasOwn(fileParts, name))

await script(async () => ({
  code:
    (needsEngine && ((await setUp('ssm-twin')) || (await installTestPrograms()))) ||
    codeOf(await shown('bench')`node bench/main.ts ${process.argv.slice(2)}`),
}))
