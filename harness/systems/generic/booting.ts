// What `target check` says about a node's return after a boot: `afterBoot` will run, or a service may stay down.
import { quote, type Access } from '../../access.ts'
import { patientTimeoutMs, requireBoot } from '../../leases/boot.ts'
import { shellOn } from '../../own-commands.ts'
import { dataNodesOf, hasContainers, hasShell } from '../../target/target.ts'
import type { Feature } from './feature.ts'
import { serviceCalled } from './services.ts'
import type { GenericTarget } from './target.ts'

/** Red Hat and SUSE document leaving it disabled, so it is looked for even if `onNodes.services` does not list it. */
const oftenDisabled = 'pacemaker'

export const booting: Feature = {
  trials(target) {
    if (target.onNodes.afterBoot !== undefined) return [{ key: 'onNodes.afterBoot', see: tryReadingBoots }]
    return hasContainers(target) || target.kubernetes || !dataNodesOf(target.nodes).every(hasShell)
      ? []
      : [{ key: 'onNodes.afterBoot', see: warnOfDisabled }]
  },
}

async function tryReadingBoots(access: Access, signal: AbortSignal): Promise<string> {
  const nodes = dataNodesOf(access.target.nodes)
  for (const { name } of nodes.filter(hasShell)) await requireBoot(access, name, signal, patientTimeoutMs)
  if (!nodes.every(hasShell)) return 'it will run after each boot that Haywire causes or `power` shows (not run now)'
  return 'it will run after each boot of a node (not run now)'
}

/** Only a warning, because a cluster manager starts its resources, whose units must not be enabled. */
async function warnOfDisabled(access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const { nodes, onNodes } = access.target
  const units = new Set([...(onNodes.services ?? []).flatMap(name => serviceCalled(name).names), oftenDisabled])
  const script = `for unit in ${[...units].map(quote).join(' ')}; do
  systemctl is-active --quiet -- "$unit" && [ "$(systemctl is-enabled -- "$unit")" = disabled ] && echo "disabled $unit"
done 2>/dev/null`
  const found = await Promise.all(
    dataNodesOf(nodes).map(async ({ name }) => {
      const { stdout } = await shellOn(access, name).run(script, { signal })
      const disabled = stdout.match(/(?<=^disabled ).+/gm)
      return disabled ? [`${disabled.join(', ')} on ${name}`] : []
    }),
  )
  if (found.flat().length === 0) return 'not set; no service was found disabled at boot'
  return (
    `not set\nwarning: not enabled at boot: ${found.flat().join('; ')}\n` +
    'Unless something else starts them, a node will not rejoin after a boot. Set `onNodes.afterBoot` to start them.'
  )
}
