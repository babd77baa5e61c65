// Lists the power drivers by their names in a target file.
import { z } from 'zod'
import type { Power } from '../../access.ts'
import type { PowerDriver, Target } from '../../target/target.ts'
import { commands } from './commands.ts'
import type { Driver, PowerAbility, PowerAction } from './driver.ts'
import { engine } from './engine.ts'
import { ipmi } from './ipmi.ts'
import { libvirt } from './libvirt.ts'
import { redfish } from './redfish.ts'

/** The cast is safe because each driver's schema has validated its settings. */
const drivers = { engine, commands, ipmi, redfish, libvirt } as unknown as Record<string, Driver<PowerDriver>>

export const powerSchema = z.discriminatedUnion('driver', [
  engine.schema,
  commands.schema,
  ipmi.schema,
  redfish.schema,
  libvirt.schema,
])

export function openPower(settings: PowerDriver, node: string): Power {
  const power = driverOf(settings).open(settings, node)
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
export function plannedPower({ power }: Pick<Target, 'power'>, node: string, action: PowerAction): string {
  return power ? driverOf(power).plan(power, node, action) : `the target has no power control for ${node}`
}

export function powerCan(settings: PowerDriver | undefined, ability: PowerAbility): boolean {
  return settings !== undefined && driverOf(settings).can(settings).includes(ability)
}

/** The machine that is controlled for a node, or undefined if the settings have none. */
export function machineOf(settings: PowerDriver, node: string): string | undefined {
  return driverOf(settings).machineOf(settings, node)
}

function driverOf({ driver }: PowerDriver): Driver<PowerDriver> {
  const found = drivers[driver]
  if (!found) throw new Error(`unknown power driver ${driver}; the drivers are: ${Object.keys(drivers).join(', ')}`)
  return found
}
