// Reads the roles that name one of the target's `services`, such as `the primary of shard-3`.
import { longForm } from '../../../harness/source.ts'
import { switchoverName } from '../../../harness/systems/generic/operations/faults.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { servicesOf, type ServiceMembers } from '../../../harness/systems/generic/topology/members.ts'
import { lacksShards, shardName } from '../../../harness/systems/generic/topology/shards.ts'
import type { Target } from '../../../harness/target/target.ts'
import { oneOf } from './mistake.ts'
import type { Step } from './schema.ts'

const serviceRole = /^(?:(?:role|the|a) +)?(primary|standbys?) +of +(.+)$/i
const plainRole = /^(?:role )?(primary|standbys?)$/i

export function servicesIn(target: Target): ServiceMembers[] {
  return target.system === 'described' ? servicesOf(target as GenericTarget) : []
}

/**
 * Undefined if the word has another form. Throws if the target has no such service. Until the shards have been read
 * from the nodes, any of them stands for the whole cluster; the run compiles the plan again.
 */
export function serviceRoleIn(word: string, target: Target): { role: string; service?: string } | undefined {
  const [, role, typed] = serviceRole.exec(word) ?? []
  if (role === undefined || typed === undefined) return undefined
  const names = namesOf(target)
  if (names.length === 0) throw new Error(`the target has no \`services\`, so write "${role}" without one`)
  const service = oneOf('service', typed, names)
  return lacksShards(target as GenericTarget) ? { role } : { role, service }
}

/** The edit for a step that could mean any of several services. */
export function whyServiceIsUnclear({ on, do: action, fault }: Step, target: Target): string | undefined {
  const [first, second] = namesOf(target)
  const usual = longForm(action ?? {}).command !== undefined || fault === switchoverName ? ['primary'] : []
  const [role] = (on ?? usual).flatMap(word => plainRole.exec(word)?.[1] ?? [])
  if (!first || !second || role === undefined) return undefined
  return `the target has several services, so name one, as in \`on: ${role} of ${first}\``
}

/** Each node may turn out to be a shard. */
function namesOf(target: Target): string[] {
  return lacksShards(target as GenericTarget)
    ? target.nodes.map((_, index) => shardName(index))
    : servicesIn(target).map(({ name }) => name)
}
