// Finds, without changing anything, the faults that would harm a node, so that their scenarios can be skipped.
import { AccessError, type Access } from '../access.ts'
import { messageOf } from '../text/error-text.ts'
import { effectOf, nodesBrokenBy, type Fault, type WhyNot } from '../fault.ts'
import { deviceOf, type Device, type Hazard, type Target } from '../target/target.ts'
import generalFaults from '../faults/index.ts'
import { powerOffKind } from '../faults/node/power-off.ts'
import { nodeOf } from '../own-commands.ts'
import { faultKinds, systemOf } from './index.ts'
import { whyNotOnPod } from '../target/pod-faults.ts'

/** Each of these faults asks again before it is injected. */
export async function hazardsOn(node: string, access: Access, signal: AbortSignal): Promise<Hazard[]> {
  const { target } = access
  const questions = new Map<WhyNot, string[]>()
  // Without a sidecar, only the API server can be asked about a pod.
  const kinds = nodeOf(target, node)?.pod?.withoutSidecar
    ? generalFaults.filter(kind => kind.removesPod ?? kind === powerOffKind)
    : [...generalFaults, ...systemOf(target).faults]
  for (const kind of kinds.filter(({ name }) => !whyNotOnPod({ kind: name, node }, target)))
    for (const whyNot of kind.hazards?.(target) ?? [])
      questions.set(whyNot, [...(questions.get(whyNot) ?? []), kind.name])
  const hazards: Hazard[] = []
  for (const [whyNot, faults] of questions) {
    if (hazards.some(known => faults.every(fault => known.faults.includes(fault)))) continue
    const why = await whyNot(node, { access, signal }).catch((error: unknown) => {
      if (error instanceof AccessError) throw error
      return messageOf(error)
    })
    signal.throwIfAborted()
    if (why !== undefined) hazards.push({ faults, why })
  }
  return hazards
}

/** Why the fault must not be injected on any node of the target; undefined if it may. */
export function hazardOf(fault: Fault, target: Target): string | undefined {
  const { kind, node, parameters, title } = fault
  const { hazards = [] } = target
  const device = deviceOf(target, node)
  const impossible =
    whyNotOnPod({ kind, node }, target) ??
    faultKinds[kind]?.whyImpossible?.(parameters, node, target) ??
    (device && whyNotOn(device, kind))
  if (impossible !== undefined) return `${title}: ${impossible}`
  const isHarmless = faultKinds[kind]?.avoidsHazards?.(parameters)
  return hazards.find(({ faults }) => !isHarmless && faults.includes(kind))?.why ?? whyReturnUnseen(fault, target)
}

/** A node needs a health check, or it would pass if it stayed down. If it may boot, its service must start again. */
export function whyReturnUnseen(fault: Fault, target: Target): string | undefined {
  const broken = nodesBrokenBy([fault], faultKinds, target)
  const [lacking] = broken.flatMap(node => systemOf(target).nodeHealth?.lacks(target, node) ?? [])
  if (lacking) return `the target ${target.name} cannot show that a node returns (add ${lacking})`
  const { why, mayBeFenced } = target.lostAtBoot ?? {}
  const mayBoot = mayBeFenced ? broken.length > 0 : effectOf(fault, faultKinds, target) === 'off'
  return why && mayBoot ? `after a boot, ${why}` : undefined
}

/** The other faults rely on what the target file says about nodes, such as their networks and disks. */
const forDevices = ['custom', 'power-off', 'shut-down', 'kill-process', 'pause-process', 'stop-service']

function whyNotOn(device: Device, kind: string): string | undefined {
  if (!forDevices.includes(kind)) return 'this fault works only on nodes; define your own under `faults`'
  const needs = faultKinds[kind]?.needs ?? []
  if (needs.includes('power') && !device.power) return `the device ${device.name} has no \`power\``
  return needs.includes('root-shell') && !device.root ? `the device ${device.name} has no root shell` : undefined
}
