// A peer gets new software by Maintenance > Upgrade, and reboots into it.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { message } from '../../../message.ts'
import type { SoftwarePackage } from '../../../target.ts'
import { timeoutsFor } from '../limits.ts'
import type { PeerPages } from '../pages.ts'
import { proveAway, proveBack } from './restarted.ts'
import { withPages } from './with-pages.ts'

/** Real machines unpack some gigabytes, in ms. */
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
  what: 'A peer is upgraded by its page, with the software package of the target file.',
  details: 'It reboots, and the other peers lose it meanwhile. Nothing brings its former version back.',
  effect: () => 'upgraded',
  needs: ['upgrade'],
  lastsMs: upgradeLimitMs,

  inject: ({ file }, node, context) =>
    withPages(node, context, async pages => {
      await installByPage(pages, file, context.signal)
      // The page now says only that the peer reboots.
      await pages.leavePage()
    }),

  prove: (_parameters, node, context) => proveAway(node, timeoutsFor(context.access.target).whole, context),
  heal: () => Promise.resolve(),
  proveHealed: (_parameters, node, context) => proveBack(node, timeoutsFor(context.access.target).whole, context),
  by: ({ file }) => `Maintenance > Upgrade, with ${file}`,
  undo: ({ version }, node) => `nothing undoes it: ${node} keeps ${version}`,
}

/** Ends when the peer has been told to reboot. */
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
