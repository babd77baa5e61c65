// The prerequisites of `haywire doctor --target`: only what those clusters need.
import type { InspectionKeys } from '../../../harness/sources/keys.ts'
import type { OperationKeys } from '../../../harness/systems/generic/operations/keys.ts'
import { hasContainers, type Target } from '../../../harness/target/target.ts'
import { readTargetFile } from '../../targets/target-file.ts'
import { findTwin } from '../../targets/twins.ts'
import { kernelNeeds } from './kernel.ts'
import type { Prerequisite } from './need.ts'
import { composeNeed, engineNeeds, needs, nodeNeed } from './needs.ts'
import { withVmNeeds } from './vm.ts'

const ofEveryRun = [nodeNeed.name, 'Java', 'a clean start']
const ofContainers = [...[...engineNeeds, ...kernelNeeds].map(({ name }) => name), 'disk', 'free subnets']
const programOfDriver: Record<string, string> = { ipmi: 'ipmitool', libvirt: 'virsh' }

export const needsWithoutContainers: Prerequisite[] = needs.filter(({ name }) => !ofContainers.includes(name))

/** `names` are values of `run --target`. Throws ExitError 2 if one is invalid. */
export function needsOfTargets(names: string[], { vm }: { vm: boolean }): Prerequisite[] {
  const required = new Set<string>()
  const relevant = new Set(ofEveryRun)
  let inVms = vm
  for (const name of names) {
    const twin = findTwin(name)
    const target = twin?.described() ?? readTargetFile(name)
    inVms ||= twin?.inVms === true
    if (twin || hasContainers(target)) for (const need of ofContainers) relevant.add(need)
    // The local engine builds the tools of the sidecars.
    if (target.kubernetes && !target.kubernetes.image) for (const need of engineNeeds) relevant.add(need.name)
    if (target.compose !== undefined) relevant.add(composeNeed.name)
    // A twin has a choice of power drivers. The workload of a cluster folder calls ssh.
    if (twin) relevant.add('openssl').add('ipmitool')
    else required.add(programOfDriver[target.power?.driver ?? ''] ?? '')
    if (twin ? target.system === 'described' : usesOpenSsh(target)) required.add('ssh')
    if (readsPages(target)) required.add('Chromium')
  }
  if (required.has('Chromium')) relevant.add('Chinese font')
  if (inVms) for (const need of [...ofContainers, 'ssh', 'virsh']) relevant.add(need)
  const chosen = [...needs, composeNeed]
    .filter(({ name }) => required.has(name) || relevant.has(name))
    .map(need => (required.has(need.name) ? { name: need.name, check: need.check } : need))
  return inVms ? withVmNeeds(chosen) : chosen
}

function usesOpenSsh({ nodes, devices = [], client }: Target): boolean {
  return [...[...nodes, ...devices].flatMap(({ ssh, root }) => [ssh, root]), client?.ssh].some(
    login => login?.openSsh !== undefined,
  )
}

/** Each of the products has a GUI. */
function readsPages({
  system,
  checks = {},
  inSync = {},
  faults = {},
}: Target & InspectionKeys & OperationKeys): boolean {
  const ofFaults = Object.values(faults).flatMap(fault => Object.values(fault).filter(part => typeof part === 'object'))
  return (
    system !== 'described' || [...Object.values(checks), ...Object.values(inSync), ...ofFaults].some(({ page }) => page)
  )
}
