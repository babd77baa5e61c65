// The registry of systems, and of every kind of fault that may have to be healed from a journal.
import { throughContainers } from '../access/container/index.ts'
import { openAccess } from '../access/index.ts'
import { throughPods } from '../access/kubernetes/index.ts'
import type { Access } from '../access.ts'
import { KeptBrowser } from '../access/browser/browser.ts'
import type { FaultContext, FaultKind } from '../fault.ts'
import { restoreVersionKind } from '../faults/node/restore-version.ts'
import generalFaults from '../faults/index.ts'
import { defaultTimeoutMs } from '../scenario/scenario.ts'
import { hasContainers, type Target } from '../target/target.ts'
import { eventually, NotObserved } from '../time/eventually.ts'
import type { Writer } from '../workload/workload.ts'
import { generic } from './generic/system.ts'
import { expressway } from './expressway/system.ts'
import { openHealth } from './shared/health.ts'
import { replaced, replacementOf } from './shared/facts/replaced-readings.ts'
import { machineReadings } from './shared/machine.ts'
import type { Reading } from './contract/reading.ts'
import type { SystemName } from '../target/system-name.ts'
import { ssm } from './ssm/system.ts'
import type { System } from './contract/system.ts'
import { zstack } from './zstack/system.ts'
import { displayIds } from '../history/stored-ids.ts'
import { withSources } from '../sources/with-sources.ts'
import { stepChangeKind, type Recovery } from './shared/source-steps/step-change.ts'
import { rebootKindWith } from '../faults/node/reboot.ts'
import { tapedAccess } from '../access/taped-access.ts'
import { currentTape } from '../tape.ts'

export const systems: Readonly<Record<string, System>> = {
  ssm,
  zstack,
  expressway,
  described: generic,
} satisfies Record<SystemName, System>

/** Throws if no system has that name. */
export function systemOf({ system }: Pick<Target, 'system'>): System {
  const found = systems[system]
  if (!found)
    throw new Error(`unknown system ${system}; valid systems: ${displayIds('system', Object.keys(systems)).join(', ')}`)
  return found
}

/** All readings of a healthy cluster: what the product shows, and the machines' settings. */
export function targetReadings(target: Target): Reading[] {
  return [...systemOf(target).readings(target), ...machineReadings(target)].map(reading => {
    const source = replacementOf(reading.name, target, systemOf(target).facts)
    return source ? replaced(reading, source) : reading
  })
}

/** The readings whose built-in steps cannot run, because the target file has its own source. With the reason. */
export function replacedIn(target: Target): Record<string, string> {
  const names = Object.keys(target.readings ?? {}).filter(name => replacementOf(name, target, systemOf(target).facts))
  const why = "the target file's own source replaces it, and is only compared before and after the faults"
  return Object.fromEntries(names.map(name => [name, why]))
}

/** The writer that creates and removes test data. Rejects if the product has none. */
export async function writerFor(target: Target, access: Access): Promise<Writer> {
  const { name, writer } = systemOf(target)
  if (!writer) throw new Error(`the system ${name} has no workload`)
  return writer(target, access)
}

/** Access to the target's nodes and to the machines around them. */
export function accessTo(target: Target, browser?: KeptBrowser): Access {
  const { machines, answersEnd, unixLogin } = systemOf(target)
  const access = openAccess(target, { machines: machines(target), answersEnd, unixLogin })
  const routed = target.kubernetes ? throughPods(access) : hasContainers(target) ? throughContainers(access) : access
  return withSources(currentTape() ? tapedAccess(routed) : routed, browser)
}

export const faultKinds: Readonly<Record<string, FaultKind>> = Object.fromEntries(
  [
    ...Object.values(systems).flatMap(({ faults }) => faults),
    ...[...generalFaults, restoreVersionKind(async context => void (await untilHealthy(context)))].map(unlessFatal),
    // It replaces the general kind, which cannot know the products' commands.
    unlessFatal(rebootKindWith(target => systemOf(target).reboot)),
    stepChangeKind(context => untilHealthy(context, undoHealthyMs)),
  ].map(kind => [kind.name, kind]),
)

/** A twin that is not healthy after this long never will be, in ms. */
const twinHealthyMs = 60_000
/** A step's undo waits no longer, because other changes wait for their turn. */
const undoHealthyMs = 120_000

/** Does not reject on a timeout: the next fault to be undone may be what keeps the cluster unhealthy. */
async function untilHealthy({ access, signal }: FaultContext, usualMs = defaultTimeoutMs): ReturnType<Recovery> {
  const { twin, bounds: limits } = access.target
  const within = `${limits.convergenceMs ?? (twin ? twinHealthyMs : usualMs)}ms` as const
  await using browser = new KeptBrowser()
  try {
    await using opened = await openHealth(systemOf(access.target), { access, browser })
    let polls = 0
    const health: typeof opened.health = until => {
      polls += 1
      return opened.health(until)
    }
    const { value: primary } = await eventually('the cluster is healthy', health, { within, every: '1s', signal })
    return { primary, wasUnhealthy: polls > 1 }
  } catch (error) {
    if (!(error instanceof NotObserved)) throw error
    return undefined
  }
}

/** The general faults, each refused if the product would not recover from it. */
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
