// The SSM-specific parts of a target: the VIP, the GUI, and the surrounding machines.
import { isIP } from 'node:net'
import type { SsmTarget } from './target-schema.ts'
import type { Route } from '../../access/browser/browser-proxy.ts'
import { hostAndPortOf } from '../../endpoints/addresses.ts'

export type { SsmTarget }

export type TargetProduct = Surroundings['products'][number]

/** The machines that work with the cluster: a Cisco Software Central that Haywire controls, and products. */
export type Surroundings = NonNullable<SsmTarget['surroundings']>

export type ProductAction = 'status' | 'renew' | 'register' | 'deregister'

/** A product instance of the user's, whose transport already points to the VIP. */
export type OwnProduct = NonNullable<OwnLicensing['product']>

/** What the administrator of a real cluster has for testing licences. */
export type OwnLicensing = NonNullable<SsmTarget['licensing']>

/**
 * Local accounts are created only on twins. On a real server each needs an approval with a Cisco login, which Haywire
 * cannot undo (Cisco, LIC225306 and LIC222991). The workload's REST writes prove the same there.
 */
export function mayMakeAccounts({ twin, workload, surroundings }: SsmTarget): boolean {
  return workload !== undefined && (twin || surroundings !== undefined)
}

/** Whether scenarios can create an account, and have a simulated Cisco Software Central and products for it. */
export function simulatesLicensing(target: SsmTarget): boolean {
  return target.surroundings !== undefined && mayMakeAccounts(target)
}

/** False if the High Availability Status window is under `notChecked`, for example because this host has no browser. */
export function readsGui({ unwatched }: Pick<SsmTarget, 'unwatched'>): boolean {
  return unwatched?.['ha-page'] === undefined
}

/** The port of the GUI. */
export function portOf({ gui }: Pick<SsmTarget, 'gui'>): number {
  return Number(new URL(gui.url).port || 443)
}

/** The host name in the GUI's URL, which its certificate must match; undefined if the URL has an IP address. */
export function certifiedName({ gui }: Pick<SsmTarget, 'gui'>): string | undefined {
  const { hostname } = new URL(gui.url)
  return isIP(hostname.replace(/^\[|\]$/g, '')) ? undefined : hostname
}

/** The servers have the certificate of the GUI's URL at their own addresses too. */
export function guiRoute({ gui, trustedCertificates }: SsmTarget): Route {
  return { url: gui.url, ca: gui.ca, certifiedAs: hostAndPortOf(new URL(gui.url)).host, pinned: trustedCertificates }
}

/** Maps each server's public address to its name. */
export function ownAddresses({ nodes }: Pick<SsmTarget, 'nodes'>): Record<string, string> {
  return Object.fromEntries(
    nodes.flatMap(({ name, addresses }) => (addresses.public ? [[addresses.public, name]] : [])),
  )
}
