// Collects the examples that the fault kinds offer to `haywire explore`.
import type { FaultExample, FaultKind } from '../../harness/fault.ts'
import { faultKinds, systemOf } from '../../harness/systems/index.ts'
import type { Need } from '../../harness/target/needs.ts'
import { dataNodesOf, type Target } from '../../harness/target/target.ts'
import { lackingFor } from '../catalogue/capabilities.ts'
import { kindsForPods } from '../../harness/target/pod-faults.ts'

type Example = FaultExample & { needs: Need[]; kind: string }

/** An example's name, such as `freeze`; or with one of the target's services, `kill nginx`. */
export type KindName = string

const ofNodes = collect(kind => kind.examples)
const ofService = (service: string): Example[] => collect(kind => kind.serviceExample && [kind.serviceExample(service)])

/** A seed gives other sequences if there are more faults to draw from, so an exploration keeps its first set. */
export const latestFaultSet = Math.max(...[...ofNodes, ...ofService('any')].map(({ since }) => since))

export function isKindName(name: unknown): name is KindName {
  return typeof name === 'string' && find(name) !== undefined
}

export function kindOf(name: KindName): Example {
  const example = find(name)
  if (!example) throw new Error(`no fault has an example named "${name}"`)
  return example
}

/** The examples that can be injected on the target. */
export function kindsFor(target: Target, faultSet = latestFaultSet): KindName[] {
  const { services, nodeHealth } = systemOf(target)
  if (dataNodesOf(target.nodes).some(({ name }) => nodeHealth?.lacks(target, name))) return []
  const names = [
    ...ofNodes.map(({ name }) => name),
    ...services(target).flatMap(service => ofService(service).map(({ name }) => `${name} ${service}`)),
  ]
  return names.filter(name => {
    const { needs, genericOnly, breaksSeveral, since, kind } = kindOf(name)
    if (target.kubernetes && !kindsForPods.includes(kind)) return false
    if (target.hazards?.some(({ faults }) => faults.includes(kind))) return false
    if (since > faultSet || (breaksSeveral && target.mayLose === 'one node')) return false
    return (!genericOnly || target.system === 'described') && lackingFor(target, { needs }) === undefined
  })
}

function collect(examplesOf: (kind: FaultKind) => FaultExample[] | undefined): Example[] {
  return Object.values(faultKinds)
    .flatMap(kind => {
      const needs = kind.needs.filter(need => need !== 'console')
      return (examplesOf(kind) ?? []).map(example => ({ needs, kind: kind.name, ...example }))
    })
    .sort((a, b) => a.since - b.since || (a.order ?? 0) - (b.order ?? 0))
}

function find(name: KindName): Example | undefined {
  const [does, service] = name.split(' ')
  return (service === undefined ? ofNodes : ofService(service)).find(example => example.name === does)
}
