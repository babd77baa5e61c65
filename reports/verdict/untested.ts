// Says what a run left out on purpose, and where: the checks that do not apply, and the exemptions.
import { displayId } from '../../harness/history/stored-ids.ts'
import type { ExemptPhase } from '../../harness/history/vocabulary.ts'
import { count } from '../say.ts'
import { sayTopics, type NotChecked, type Scope } from './scope.ts'
import { byImportance } from './topics.ts'

/** The scenarios of a run, each with the cases of a test plan that it ran. */
export type Places = { id: string; cases?: string[] | undefined }[]

const phaseWords: Record<ExemptPhase, string> = {
  scenario: '',
  preparation: ' before the first fault',
  fault: ' during the faults',
}

/** More scenarios than this are only counted. */
const mostNamed = 2

/** `not tested in case TC-1: data loss, failed writes (the scenario runs without a workload)`, the most important first. */
export function notTestedLines({ notChecked, exemptions = [] }: Scope, places: Places, sayWhat = sayTopics): string[] {
  const all: (NotChecked & { during?: ExemptPhase })[] = [
    ...exemptions,
    ...notChecked.filter(({ notApplicable }) => notApplicable),
  ]
  const groups = Map.groupBy(all.toSorted(byImportance), ({ why, during }) => `${during} ${why}`)
  return Array.from(groups.values(), items => {
    const [{ why, during = 'scenario' } = { why: '' }] = items
    const own = places.filter(({ id }) => items.some(({ scenario }) => scenario === id))
    const where = own.length === 0 || own.length === places.length ? '' : ` in ${sayPlaces(own)}`
    return `not tested${where}${phaseWords[during]}: ${sayWhat(items)} (${why})`
  })
}

function sayPlaces(places: Places): string {
  if (places.length > mostNamed) return count(places.length, 'scenario')
  const named = ({ id, cases = [] }: Places[number]): string =>
    cases.length === 0 ? displayId('scenario', id) : `${cases.length === 1 ? 'case' : 'cases'} ${cases.join(', ')}`
  return places.map(named).join(' and ')
}
