// A fault that upgrades a peer through Maintenance > Upgrade and reboots it.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { message } from '../../../message.ts'
import type { SoftwarePackage } from '../../../target/target.ts'
import { timeoutsFor } from '../limits.ts'
import type { PeerPages } from '../access/pages.ts'
import { proveAway, proveBack } from './restarted.ts'
import { withPages } from './with-pages.ts'

/** Real machines have several gigabytes to unpack. In ms. */
const upgradeLimitMs = 1_200_000

export function newSoftware(node: NodeLike, software: SoftwarePackage): Fault<SoftwarePackage> {
  const name = nameOf(node)
  return {
    kind: 'new-software',
    node: name,
    parameters: software,
    title: message('fault.upgrade-node-to-version', 'upgrade {node} to {version}', {
      node: name,
      version: software.version,
    }),
  }
}

export const newSoftwareKind: FaultKind<SoftwarePackage> = {
  name: 'new-software',
  what: 'Upgrades a peer through its web UI, with the software package from the target file.',
  details: 'The peer reboots, and the others lose it meanwhile. The upgrade cannot be undone.',
  effect: () => 'upgraded',
  needs: ['upgrade'],
  lastsMs: upgradeLimitMs,

  inject: ({ file }, node, context) =>
    withPages(node, context, async pages => {
      await installByPage(pages, file, context.signal)
      // The page now shows only that the peer is rebooting.
      await pages.leavePage()
    }),

  prove: (_parameters, node, context) => proveAway(node, timeoutsFor(context.access.target).healthy, context),
  heal: () => Promise.resolve(),
  proveHealed: (_parameters, node, context) => proveBack(node, timeoutsFor(context.access.target).healthy, context),
  plan: ({ file }, node) => ({
    do: [`on ${node}: Maintenance > Upgrade, with ${file}`],
    proof: [`${node} stops answering`],
  }),

  undo: ({ version }, node) => `it cannot be undone: ${node} keeps ${version}`,
}

/** Resolves once the reboot has been requested. */
export async function installByPage(pages: PeerPages, file: string, signal: AbortSignal): Promise<void> {
  await pages.administer(
    ['Maintenance', 'Upgrade'],
    [
      { choose: 'Select the software image file', file },
      { press: 'Upgrade' },
      { press: 'Continue with upgrade' },
      { press: 'Reboot system' },
    ],
    signal,
    upgradeLimitMs,
  )
}
