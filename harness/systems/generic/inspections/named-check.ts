// Reads one of the user's `checks` on its nodes, and says whether it holds.
import type { PollResult } from '../../../time/eventually.ts'
import type { NamedCheck } from '../../../sources/keys.ts'
import { refersToPrimary, type Place } from '../../../sources/placeholders.ts'
import type { TargetNode } from '../../../target/target.ts'
import { nodesOfShards, shardsOf, type Shard } from '../topology/shard-members.ts'
import type { Sources } from './sources.ts'
import { placeName, placesOf, type Reach, noPrimary } from '../../../sources/where.ts'
import { readEach } from '../../../sources/read.ts'
import { judge } from '../../../sources/judge.ts'
import { noteAnswers, type Answer } from '../../../sources/note.ts'

/** Undefined if the check refers to the primary, and the cluster or one of its shards has not exactly one. */
export async function placesFor(
  check: NamedCheck,
  { intact, impaired }: Reach,
  sources: Sources,
  signal: AbortSignal,
): Promise<Place[] | undefined> {
  const { on } = check
  const shards = shardsOf(sources.target)
  const among = (nodes: TargetNode[], names: string[]): TargetNode[] => nodes.filter(({ name }) => names.includes(name))
  if (!refersToPrimary(check)) return placesOf(check, Array.isArray(on) ? intact : among(intact, nodesOfShards(shards)))
  // A node that `on` lists may be in no shard. It is then asked about the first.
  const homeOf = (node: string): Shard | undefined => shards.find(({ nodes }) => nodes.includes(node)) ?? shards[0]
  const asked = Array.isArray(on) ? [...new Set(on.flatMap(node => homeOf(node) ?? []))] : shards
  const places = await Promise.all(
    asked.map(async shard => {
      const groups = [intact, impaired].map(group => among(group, shard.nodes))
      const primary = await sources.primaryAmong(groups, signal, shard.service)
      const own = among(intact, Array.isArray(on) ? on.filter(node => homeOf(node) === shard) : shard.nodes)
      return primary && placesOf(check, on === 'primary' ? [primary] : own, primary)
    }),
  )
  return places.every(some => some !== undefined) ? places.flat() : undefined
}

interface Looking {
  reach: Reach
  sources: Sources
  beforeFault?: boolean
  /** may find more wrong with the answers than the check does */
  further?(answers: Answer[]): Answer[]
}

/** Notes each output as evidence. */
export async function lookAtCheck(
  name: string,
  check: NamedCheck,
  { reach, sources, beforeFault, further = answers => answers }: Looking,
  signal: AbortSignal,
): Promise<PollResult<undefined>> {
  const places = await placesFor(check, reach, sources, signal)
  if (!places?.length) {
    const observed = places ? 'there is no node to ask' : `${noPrimary} (\`isPrimary\`)`
    return { value: undefined, satisfied: false, observed }
  }
  const { redacted } = sources
  const answers = further(await answersAt(name, check, { places, sources }, signal))
  const isSuspect = beforeFault && answers.length > 1 && answers.every(({ answer }) => answer !== true)
  const { observed, ...result } = await noteAnswers(check, answers, {
    titleAt: where => `${name}: ${where}`,
    redacted,
    ...(isSuspect && { lead: saySuspect(`checks.${name}`) }),
  })
  const primaries = [...new Set(places.flatMap(({ primary }) => primary?.name ?? []))]
  const roles = `, while ${primaries.join(', ')} ${primaries.length > 1 ? 'are' : 'is'} primary`
  return { ...result, value: undefined, observed: `${observed}${primaries.length > 0 ? roles : ''}` }
}

/** Goes before the nodes' own answers. */
export function saySuspect(key: string): string {
  return `\`${key}\` fails on every node before any fault, so it is probably wrong: `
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
