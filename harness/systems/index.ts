// The products that scenarios can be run on, and every kind of fault that a journal may have to be healed with.
import { openAccess } from '../access/index.ts'
import type { Access } from '../access.ts'
import { KeptBrowser } from '../access/browser.ts'
import type { FaultContext, FaultKind } from '../fault.ts'
import { formerVersionKind } from '../faults/former-version.ts'
import { generalFaults } from '../faults/index.ts'
import { defaultTimeoutMs } from '../scenario.ts'
import type { Target } from '../target.ts'
import { eventually, NotObserved } from '../time/eventually.ts'
import type { Writer } from '../workload/workload.ts'
import { described } from './described/system.ts'
import { expressway } from './expressway/system.ts'
import { openHealth } from './health.ts'
import { machineReadings } from './machine.ts'
import type { Reading } from './reading.ts'
import { ssm } from './ssm/system.ts'
import type { System } from './system.ts'
import { zstack } from './zstack/system.ts'

const byName = { ssm, zstack, expressway, described }

/** The `system` of a target file. */
export type SystemName = keyof typeof byName
export const systems: Readonly<Record<string, System>> = byName

/** Throws where no system has that name. */
export function systemOf({ system }: Pick<Target, 'system'>): System {
  const found = systems[system]
  if (!found) throw new Error(`no system is called ${system}; there are: ${Object.keys(systems).join(', ')}`)
  return found
}

/** All that can be read of it in peace: what the product shows, and what the machines are set to. */
export function targetReadings(target: Target): Reading[] {
  return [...systemOf(target).readings(target), ...machineReadings(target)]
}

/** What makes things there as clients do, and removes them. Rejects where the product has no such clients. */
export async function writerFor(target: Target, access: Access): Promise<Writer> {
  const { name, writer } = systemOf(target)
  if (!writer) throw new Error(`no clients of ${name} make anything`)
  return writer(target, access)
}

/** Everything by which the target's nodes, and the machines around them, are reached. */
export function accessTo(target: Target): Access {
  const { machines, answersEnd } = systemOf(target)
  return openAccess(target, { machines: machines(target), answersEnd })
}

export const faultKinds: Readonly<Record<string, FaultKind>> = Object.fromEntries(
  [
    ...Object.values(systems).flatMap(({ faults }) => faults),
    ...[...generalFaults, formerVersionKind(untilHealthy)].map(unlessFatal),
  ].map(kind => [kind.name, kind]),
)

/** A twin that is not whole after that long never will be, in ms. */
const twinHealthyMs = 60_000

/** It does not reject where the cluster never is: what is undone next may be just what keeps it from that. */
async function untilHealthy({ access, signal }: FaultContext): Promise<void> {
  const { twin, bounds: limits } = access.target
  const within = `${limits.convergenceMs ?? (twin ? twinHealthyMs : defaultTimeoutMs)}ms` as const
  const browser = new KeptBrowser()
  try {
    await using opened = await openHealth(systemOf(access.target), { access, browser })
    await eventually('the cluster is whole', opened.health, { within, every: '1s', signal })
  } catch (error) {
    if (!(error instanceof NotObserved)) throw error
  } finally {
    await browser.close()
  }
}

/** What any node can suffer, but for a product that would not come back from it. */
function unlessFatal(kind: FaultKind): FaultKind {
  return {
    ...kind,
    async prepare(parameters, node, context) {
      const why = await systemOf(context.access.target).refuses[kind.name]?.(node, context)
      if (why !== undefined) throw new Error(why)
      return kind.prepare ? kind.prepare(parameters, node, context) : parameters
    },
  }
}
