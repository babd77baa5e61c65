// Lists the power drivers by their names in a target file.
import { z } from 'zod'
import type { Power, PowerAction } from '../../access.ts'
import { powerOf, type PowerDriver, type Target } from '../../target/target.ts'
import { commands } from './commands.ts'
import type { Driver, Knocker, PowerAbility } from './driver.ts'
import { engine } from './engine.ts'
import { fenceAgent } from './fence-agent.ts'
import { ipmi } from './ipmi.ts'
import { libvirt } from './libvirt.ts'
import { manual } from './manual.ts'
import { redfish } from './redfish.ts'

/** The cast is safe because each driver's schema has validated its settings. */
const drivers = { engine, commands, ipmi, redfish, libvirt, 'fence-agent': fenceAgent, manual } as unknown as Record<
  string,
  Driver<PowerDriver>
>

export const powerSchema = z.discriminatedUnion('driver', [
  engine.schema,
  commands.schema,
  ipmi.schema,
  redfish.schema,
  libvirt.schema,
  fenceAgent.schema,
  manual.schema,
])

export function openPower(settings: PowerDriver, node: string, knock?: Knocker): Power {
  const power = driverOf(settings).open(settings, node, knock)
  const { requireReturn } = power
  if (!requireReturn) return power
  return {
    ...power,
    async off(signal) {
      await requireReturn(signal)
      await power.off(signal)
    },
  }
}

/** For `--plan`: where the target's driver would run what. */
export function plannedPower(target: Pick<Target, 'power' | 'devices'>, node: string, action: PowerAction): string {
  const power = powerOf(target, node)
  return power ? driverOf(power).plan(power, node, action) : `the target has no power control for ${node}`
}

export function powerCan(settings: PowerDriver | undefined, ability: PowerAbility): boolean {
  return settings !== undefined && driverOf(settings).can(settings).includes(ability)
}

/** The machine that is controlled for a node, or undefined if the settings have none. */
export function machineOf(settings: PowerDriver, node: string): string | undefined {
  return driverOf(settings).machineOf(settings, node)
}

/** Everything that is switched for a node: each of its outlets, or else its machine. */
export function switchedFor(settings: PowerDriver, node: string): string[] {
  return driverOf(settings).outletsOf?.(settings, node) ?? [machineOf(settings, node) ?? []].flat()
}

function driverOf({ driver }: PowerDriver): Driver<PowerDriver> {
  const found = drivers[driver]
  if (!found) throw new Error(`unknown power driver ${driver}; the drivers are: ${Object.keys(drivers).join(', ')}`)
  return found
}
