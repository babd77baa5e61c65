// `npm run bench`: sets everything up and benchmarks Haywire itself.
import { exitCodes } from '../app/exit.ts'
import { fileParts, partsNamed } from '../bench/file-parts.ts'
import { say, script, shown } from './stages.ts'
import { codeOf, setUp } from './steps.ts'
import { provide } from './test-needs.ts'

const named = partsNamed()
const needsEngine = named.length === 0 || named.some(name => !Object.hasOwn(fileParts, name))

await script(async () => ({
  code:
    (needsEngine && ((await setUp('ssm-twin')) || (await installPrograms()))) ||
    codeOf(await shown('bench')`node bench/main.ts ${process.argv.slice(2)}`),
}))

async function installPrograms(): Promise<number> {
  const lacks = provide(['programs', 'compose'])
  const reasons = [await lacks('programs'), await lacks('compose')].filter(reason => reason !== undefined)
  for (const reason of reasons) say(reason)
  return reasons.length > 0 ? exitCodes.unfit : exitCodes.pass
}
