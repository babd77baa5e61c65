// Fills the generated regions of the reference pages.
import { globSync, readFileSync } from 'node:fs'
import { buildProgram } from '../../app/cli/program.ts'
import { checkTables, factTable, faultTables, toleranceTable } from './catalogue.ts'
import { commandSections } from './commands.ts'
import { formerCommandTable, formerIdTable, formerKeyTable } from './former-names.ts'
import { withRegions } from './markdown.ts'
import { keyTables, limitTable } from './target-keys.ts'

/** The text of each page, by its path in the project. */
export async function pagesWithTables(): Promise<Map<string, string>> {
  const texts = {
    commands: commandSections(await buildProgram()).join('\n\n'),
    'target-keys': keyTables(),
    limits: await limitTable(),
    faults: faultTables(),
    checks: checkTables(),
    facts: factTable(),
    tolerances: toleranceTable(),
    'former-ids': formerIdTable(),
    'former-commands': formerCommandTable(),
    'former-keys': formerKeyTable(),
  }
  return new Map(globSync('docs/reference/*.md').map(path => [path, withRegions(readFileSync(path, 'utf8'), texts)]))
}
