// Reads one of the user's `checks` on its nodes, and says whether it holds.
import type { PollResult } from '../../../time/eventually.ts'
import type { NamedCheck } from '../../../sources/keys.ts'
import { refersToPrimary, type Place } from '../../../sources/placeholders.ts'
import type { Sources } from './sources.ts'
import { placeName, placesOf, type Reach, noPrimary } from '../../../sources/where.ts'
import { readEach } from '../../../sources/read.ts'
import { judge } from '../../../sources/judge.ts'
import { noteAnswers, type Answer } from '../../../sources/note.ts'

/** Undefined if the check refers to the primary, and there is not exactly one. */
export async function placesFor(
  check: NamedCheck,
  { intact, impaired }: Reach,
  sources: Sources,
  signal: AbortSignal,
): Promise<Place[] | undefined> {
  if (!refersToPrimary(check)) return placesOf(check, intact)
  const primary = await sources.primaryAmong([intact, impaired], signal)
  return primary && placesOf(check, check.on === 'primary' ? [primary] : intact, primary)
}

/** Notes each output as evidence. */
export async function lookAtCheck(
  name: string,
  check: NamedCheck,
  { reach, sources }: { reach: Reach; sources: Sources },
  signal: AbortSignal,
): Promise<PollResult<undefined>> {
  const places = await placesFor(check, reach, sources, signal)
  if (!places?.length) {
    const observed = places ? 'there is no node to ask' : `${noPrimary} (\`isPrimary\`)`
    return { value: undefined, satisfied: false, observed }
  }
  const { redacted } = sources
  const answers = await answersAt(name, check, { places, sources }, signal)
  const { observed, ...result } = await noteAnswers(check, answers, { titleAt: where => `${name}: ${where}`, redacted })
  const primary = places[0]?.primary
  return { ...result, value: undefined, observed: `${observed}${primary ? `, while ${primary.name} is primary` : ''}` }
}

export function answersAt(
  name: string,
  check: NamedCheck,
  { places, sources }: { places: Place[]; sources: Sources },
  signal: AbortSignal,
): Promise<Answer[]> {
  return readEach(check, places, async place => {
    const output = await sources.read(`checks.${name}`, check, place, signal)
    return { ...judge(check, output, { place, target: sources.target }), where: placeName(check, place), place }
  })
}
