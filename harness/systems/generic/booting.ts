// Finds the services that a boot would not start. A node is not booted if Haywire could not start them either.
import { quote, type Access } from '../../access.ts'
import { staysDownAtBoot, type UnitProperties } from '../../host/systemd-units.ts'
import { afterBootOf } from '../../leases/after-boot.ts'
import { patientTimeoutMs, requireBoot } from '../../leases/boot.ts'
import { mayStartDisabled, servicesByNode } from '../../leases/lost-at-boot.ts'
import { peersOf } from '../../leases/running-services.ts'
import { systemdSays, unitsOn } from '../../leases/start-units.ts'
import { onNodesOf } from '../../own-commands.ts'
import { dataNodesOf, hasContainers, hasShell, type LostAtBoot } from '../../target/target.ts'
import type { Feature } from './feature.ts'
import { fences } from './fencing/index.ts'
import { serviceCalled } from './services.ts'
import type { GenericTarget } from './target.ts'

interface Disabled {
  node: string
  unit: UnitProperties
  /** Haywire would start it after the verdict */
  isRepairable: boolean
}

/** Red Hat and SUSE document leaving it disabled, so it is looked for even if `onNodes.services` does not list it. */
const oftenDisabled = 'pacemaker'

export const booting: Feature = {
  trials(target) {
    if (target.onNodes.afterBoot !== undefined) return [{ key: 'onNodes.afterBoot', see: tryReadingBoots }]
    return hasContainers(target) || target.kubernetes || !dataNodesOf(target.nodes).every(hasShell)
      ? []
      : [{ key: 'onNodes.afterBoot', see: sayDisabled }]
  },
}

export async function lostAtBoot(access: Access<GenericTarget>, signal: AbortSignal): Promise<LostAtBoot | undefined> {
  return lossOf(await disabledServices(access, signal), access.target)
}

async function tryReadingBoots(access: Access, signal: AbortSignal): Promise<string> {
  const nodes = dataNodesOf(access.target.nodes)
  for (const { name } of nodes.filter(hasShell)) await requireBoot(access, name, signal, patientTimeoutMs)
  if (!nodes.every(hasShell)) return 'it will run after each boot that Haywire causes or `power` shows (not run now)'
  return 'it will run after each boot of a node (not run now)'
}

async function sayDisabled(access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const disabled = await disabledServices(access, signal)
  if (disabled.length === 0) return 'not set; no service was found disabled at boot'
  const loss = lossOf(disabled, access.target)
  return loss
    ? `not set\nwill inject no fault that can boot a node: ${loss.why}`
    : `not set\nwarning: ${sayEach(disabled)}\nA scenario that boots a node will fail, because Haywire starts them ` +
        'only after the verdict. Set `onNodes.afterBoot` to start them at once.'
}

function lossOf(disabled: Disabled[], target: GenericTarget): LostAtBoot | undefined {
  const lost = disabled.filter(({ isRepairable }) => !isRepairable)
  if (lost.length === 0) return undefined
  const units = [...new Set(lost.map(({ unit }) => unit.Id))]
  return {
    why:
      `a node would stay without its service (${sayEach(lost)}). Add the command that rejoins it to \`onNodes\`, ` +
      `such as \`afterBoot: systemctl start ${units.join(' ')}\`, or \`afterBoot: 'true'\` if the cluster starts it`,
    mayBeFenced: fences(target) || units.includes(`${oftenDisabled}.service`),
  }
}

function sayEach(disabled: Disabled[]): string {
  return `not enabled at boot: ${disabled.map(({ node, unit }) => `${unit.Id} on ${node}`).join(', ')}`
}

async function disabledServices(access: Access<GenericTarget>, signal: AbortSignal): Promise<Disabled[]> {
  const { target } = access
  const nodes = target.nodes.filter(({ name, role }) => role !== 'witness' && afterBootOf(target, name) === undefined)
  if (nodes.length === 0) return []
  const context = { access, signal, running: await servicesByNode({ access, signal }) }
  const servicesOf = (node: string): string[] => onNodesOf(target, node).services ?? []
  // The cluster starts a service that follows a role, as keepalived's notify script does.
  const followsRole = (id: string, node: string): boolean =>
    peersOf(node, access).some(
      peer =>
        servicesOf(peer).join() === servicesOf(node).join() && context.running[peer]?.units.includes(id) === false,
    )
  const disabledOn = async (node: string): Promise<Disabled[]> => {
    const running = context.running[node]?.units
    if (!running) return []
    const script = showUnitsOf([...servicesOf(node), oftenDisabled])
    const named = (await systemdSays(node, script, context, patientTimeoutMs)).split(/\s+/)
    const ids = running.filter(id => named.includes(id) && !followsRole(id, node))
    const units = (await unitsOn(node, ids, context)).filter(staysDownAtBoot)
    return units.map(unit => ({ node, unit, isRepairable: mayStartDisabled(unit, node, context) }))
  }
  return (await Promise.all(nodes.map(({ name }) => disabledOn(name)))).flat()
}

/** Shell commands that print the units that these services may be: by their name, and by that of their processes. */
function showUnitsOf(services: string[]): string {
  const names = services.flatMap(service => serviceCalled(service).names).flatMap(name => name.split('|'))
  return `for name in ${names.map(quote).join(' ')}; do
  systemctl show -p Id -- "$name" | sed 's/^Id=//'
  for pid in $(pgrep -x -- "$name"); do sed -n 's|.*/\\([^/]*[.]service\\).*|\\1|p' /proc/$pid/cgroup; done
done 2>/dev/null; :`
}
