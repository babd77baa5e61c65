// Each system's `forAny`, as released: it takes a scenario that states `befalls`.
import type { Scenario } from '../scenario/scenario.ts'
import { systems } from '../systems/index.ts'
import type { SystemName } from '../target/system-name.ts'
import { portableOf } from '../scenario/portable-scenario.ts'
import { definitionOf, type AnyScenario } from './released-names.ts'

type ForAny = (released: AnyScenario) => Scenario | undefined

export const describedForAny: ForAny = forAnyOf('described')
export const expresswayForAny: ForAny = forAnyOf('expressway')
export const ssmForAny: ForAny = forAnyOf('ssm')
export const zstackForAny: ForAny = forAnyOf('zstack')

function forAnyOf(system: SystemName): ForAny {
  return released => {
    const definition = definitionOf(released)
    const runsThere = definition.options.systems?.includes(system) ?? true
    return runsThere ? systems[system]?.forAny(portableOf(definition, released.id)) : undefined
  }
}
