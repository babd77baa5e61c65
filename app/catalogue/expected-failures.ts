// Reads the file of `--expected-failures`, and refuses an entry that could never match.
import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { z } from 'zod'
import type { ExpectedFailure, PlannedCase } from '../../harness/history/history.ts'
import { resolveId, type IdKind } from '../../harness/history/stored-ids.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { oneLine } from '../../reports/redact.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { documentContentOf, type Format, type Mistake } from '../input/content.ts'
import { describeMistakes } from '../input/mistakes.ts'
import { nearId } from '../input/near.ts'
import { validated } from '../input/read.ts'
import { parseSource, readLimited } from '../input/source.ts'
import { projectRoot } from '../project.ts'
import { catalogue, type CatalogueEntry } from './catalogue.ts'
import { ownScenario } from './own-scenario.ts'
import { testPlanOf } from './test-plan/in-run.ts'
import { spelt, unknownName } from './test-plan/mistake.ts'

const needsReason = 'must say why the failure is expected, or name its ticket'
const needsCheck = 'must be the id of a check, or a list of them'

const entrySchema = z.strictObject({
  scenario: z.string().optional(),
  case: z.string().optional(),
  step: z.int().optional(),
  check: z.union([z.string(), z.array(z.string()).min(1, needsCheck)], needsCheck),
  reason: z.string(needsReason).refine(text => oneLine(text) !== '', needsReason),
})
type Entry = z.infer<typeof entrySchema>

const format: Format<Entry[]> = {
  schema: z.array(entrySchema, 'must be a list, such as: - { scenario: ID, check: ID, reason: TEXT }'),
  aliases: { keys: [], values: [] },
  kindOf: ([, key]) => (key === 'reason' ? 'prose' : 'name'),
  placeOf: ([index, key]) => index && (key ?? 'the entry'),
}

/**
 * One item for each check of each entry, with stored ids. An entry may be about a scenario or case that is not among
 * the `chosen`. Throws ExitError 2.
 */
export async function readExpectedFailures(
  typed: string,
  target: Target,
  chosen: CatalogueEntry[],
): Promise<ExpectedFailure[]> {
  // The files of the shipped clusters work from any folder, as their defects do.
  const path = [typed, join(projectRoot, typed)].find(one => existsSync(one)) ?? typed
  const content = documentContentOf(parseSource(readLimited(path), path), format)
  const read = validated(content, format, value => value ?? [])
  if ('mistakes' in read) throw new ExitError(exitCodes.usage, `${path}:\n${read.mistakes}`)
  const scenarios = [...chosen, ...(await catalogue())].filter(({ system }) => system === target.system)
  const known = { target, scenarios, cases: testPlanOf(chosen)?.event.cases, folder: dirname(path) }
  const resolved = await Promise.all(read.value.map(entry => resolveEntry(entry, known)))
  const mistakes = resolved.flatMap((items, index) =>
    items.filter(isMistake).map(mistake => ({ ...mistake, path: [String(index), ...mistake.path] })),
  )
  if (mistakes.length > 0)
    throw new ExitError(exitCodes.usage, `${path}:\n${describeMistakes(mistakes, content, format)}`)
  return withoutRepeats(resolved.flat().flatMap(item => (isMistake(item) ? [] : item)))
}

interface Known {
  target: Target
  scenarios: CatalogueEntry[]
  /** undefined without a test plan */
  cases: PlannedCase[] | undefined
  /** where the paths in the file start */
  folder: string
}

interface Subject {
  place: Omit<ExpectedFailure, 'check' | 'reason'>
  customChecks: CatalogueEntry['customChecks']
}

async function resolveEntry(entry: Entry, known: Known): Promise<(ExpectedFailure | Mistake)[]> {
  const subject = known.cases ? caseOf(entry, known) : await scenarioOf(entry, known)
  if (!subject) return []
  if (isMistake(subject)) return [subject]
  const { place, customChecks = [] } = subject
  const checks = [...customChecks, ...systemOf(known.target).checks]
  const names = checks.map(({ name }) => name)
  return [entry.check].flat().flatMap((typed, index): (ExpectedFailure | Mistake)[] => {
    const path = ['check', String(index)]
    const check = checks[indexOfId('check', typed, names)]
    if (!check) return [{ path, what: sayUnknown('check', typed, names, '`haywire list` shows the ids') }]
    if (check.topic === 'fault injection')
      return [{ path, what: `${typed} cannot be expected to fail, because all other results depend on it` }]
    return [{ ...place, check: check.name, reason: oneLine(entry.reason) }]
  })
}

async function scenarioOf(entry: Entry, { scenarios, folder }: Known): Promise<Subject | Mistake> {
  const { scenario: typed } = entry
  const misplaced = (['case', 'step'] as const).find(key => entry[key] !== undefined)
  if (misplaced) return { path: [misplaced], what: 'needs a test plan, and this command runs none' }
  if (typed === undefined) return { path: ['scenario'], what: 'is missing' }
  const ids = scenarios.map(({ id }) => id)
  const found = scenarios[indexOfId('scenario', typed, ids)] ?? (await ownScenario(resolve(folder, typed)))?.[0]
  if (found) return { place: { scenario: found.id }, customChecks: found.customChecks }
  const advice = '`haywire list` shows the ids. For a scenario of your own, give its path from this file'
  return { path: ['scenario'], what: sayUnknown('scenario', typed, ids, advice) }
}

/** Undefined for a case that does not run, whose checks are not known. */
function caseOf(
  { scenario, case: typed, step }: Entry,
  { cases = [], scenarios }: Known,
): Subject | Mistake | undefined {
  if (scenario !== undefined) return { path: ['scenario'], what: 'this command runs a test plan, so write `case: ID`' }
  if (typed === undefined) return { path: ['case'], what: 'is missing' }
  const ids = cases.map(({ id }) => id)
  const found = cases.find(({ id }) => id === spelt(typed, ids))
  if (!found) return { path: ['case'], what: unknownName('case', typed, ids) }
  if (step !== undefined && found.scenario && !found.steps.some(({ number }) => number === step))
    return { path: ['step'], what: `the case ${found.id} has no step ${step}` }
  const runner = scenarios.find(({ testPlan }) => testPlan?.cases.includes(found.id))
  return runner && { place: { scenario: runner.id, case: found.id, step }, customChecks: runner.customChecks }
}

function indexOfId(kind: IdKind, typed: string, ids: string[]): number {
  return ids.indexOf(ids.includes(typed) ? typed : resolveId(kind, typed.toLowerCase(), ids))
}

function sayUnknown(kind: IdKind, typed: string, ids: string[], advice: string): string {
  const near = nearId(kind, typed.slice(0, 100), ids)
  return `this target has no ${kind} ${typed.slice(0, 100)}; ${near === undefined ? advice : `did you mean ${near}?`}`
}

function isMistake(value: object): value is Mistake {
  return 'what' in value
}

/** Two tickets may be about the same failure. */
function withoutRepeats(items: ExpectedFailure[]): ExpectedFailure[] {
  const groups = Map.groupBy(items, item => JSON.stringify({ ...item, reason: '' }))
  return [...groups.values()].flatMap(group =>
    group.slice(0, 1).map(item => ({ ...item, reason: [...new Set(group.map(({ reason }) => reason))].join('; ') })),
  )
}
