// `npm run translations` lists what is not translated, and exits 1 if anything is. With `extract`, it prints the
// English source catalogue.
import { catalogue } from '../app/catalogue/catalogue.ts'
import { dryRun } from '../app/catalogue/dry-run.ts'
import { twins } from '../app/targets/twins.ts'
import { messageBehind } from '../harness/message.ts'
import { catalogueOf, languages } from '../reports/language/language.ts'
import { oldTexts } from '../reports/language/old-texts.ts'
import { sourceMessages } from './source-messages.ts'

const [command, ...extra] = process.argv.slice(2)
const english = new Map((await sourceMessages()).map(({ id, english }) => [id, english]))
const ids = [...english.keys()].toSorted()

if (command === undefined) {
  const missing = [...missingTranslations(), ...(await titlesWithoutId())]
  print([...missing, ...unusedTranslations(), missing.length > 0 ? `${missing.length} missing` : 'Nothing is missing.'])
  process.exitCode = missing.length > 0 ? 1 : 0
} else if (command === 'extract' && extra.length === 0) {
  print([JSON.stringify(Object.fromEntries(ids.map(id => [id, english.get(id)])), null, 2)])
} else {
  process.stderr.write('usage: npm run translations [extract]\n')
  process.exitCode = 2
}

function missingTranslations(): string[] {
  const catalogues = translated()
  return ids.flatMap(id => {
    const lacking = catalogues.filter(({ entries }) => !entries.has(id)).map(({ language }) => language)
    return lacking.length > 0 ? `missing in ${lacking.join(', ')}: ${id}: ${english.get(id)}` : []
  })
}

/** Old histories still need the translations of messages that the source no longer has. */
function unusedTranslations(): string[] {
  const used = new Set([...ids, ...oldTexts.values()])
  return translated().flatMap(({ language, entries }) =>
    [...entries.keys()].filter(id => !used.has(id)).map(id => `unused in ${language}: ${id}`),
  )
}

function translated(): { language: string; entries: ReadonlyMap<string, string> }[] {
  return languages.filter(one => one !== 'en').map(language => ({ language, entries: catalogueOf(language) }))
}

/** Plans every scenario on its twin, and lists the titles of steps and faults that `message()` did not make. */
async function titlesWithoutId(): Promise<string[]> {
  const scenarioByTitle = new Map<string, string>()
  for (const scenario of await catalogue()) {
    const twin = Object.values(twins).find(({ system }) => system === scenario.system)
    if (!twin) continue
    await dryRun(twin.described(), scenario, step => {
      const title = step.does === 'fault' ? step.fault.title : 'title' in step ? step.title : undefined
      if (title !== undefined && !messageBehind(title)) scenarioByTitle.set(title, scenario.id)
    })
  }
  return [...scenarioByTitle].map(([title, scenario]) => `no id, in ${scenario}: ${title}`)
}

function print(lines: string[]): void {
  process.stdout.write(`${lines.join('\n')}\n`)
}
