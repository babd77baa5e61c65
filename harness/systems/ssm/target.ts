// The SSM-specific parts of a target: the VIP, the GUI, and the surrounding machines.
import { isIP } from 'node:net'
import type { SecretRef, SshAccess, Target } from '../../target/target.ts'

export interface TargetProduct {
  /** The product instance name. */
  name: string
  kind: 'prime' | 'cucm'
  /** How many of each licence it uses when registered. */
  licences: Record<string, number>
  /** Its console, which has the commands of the twin's products. */
  ssh: SshAccess
  /** Its GUI. */
  url: string
}

/** The machines that work with the cluster: a Cisco Software Central that Haywire controls, and products. */
export interface Surroundings {
  /** The DNS name at which products can reach the VIP. */
  fqdn: string
  /** The CA that products trust. */
  licensingCa: SecretRef
  central: { ssh: SshAccess; address: string }
  /** In registration order. */
  products: TargetProduct[]
}

export type ProductAction = 'status' | 'renew' | 'register' | 'deregister'

/** A product instance of the user's, whose transport already points to the VIP. */
export type OwnProduct = {
  /** Its name in Product Instances. */
  name: string
  /** A registration token of the account. Haywire uses it only if the product is not registered. */
  token?: SecretRef
} & ({ ssh: SshAccess } | { commands: Partial<Record<ProductAction, string>> & { workingDirectory: string } })

/** What the administrator of a real cluster has for testing licences. */
export interface OwnLicensing {
  /** An existing local account. */
  account: string
  /** Allows Haywire to synchronize the account. With `ask`, the operator does it whenever SSM asks for a login. */
  ciscoLogin?: 'ask' | { username: string; password: SecretRef }
  product?: OwnProduct
}

export interface SsmTarget extends Target {
  vip: string
  gui: { url: string; username: string; password: SecretRef; ca?: SecretRef }
  /** Only on a twin. */
  surroundings?: Surroundings
  licensing?: OwnLicensing
  /** The path of PostgreSQL's log on each node, if it is not the product's default. */
  databaseLog?: string
  /**
   * The account in which the workload creates local virtual accounts, and a client from the API Toolkit page. Without a
   * client, only the user's name and password are sent.
   */
  api?: { account: string; client?: { id: SecretRef; secret: SecretRef } }
}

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

/** Maps each server's public address to its name. */
export function ownAddresses({ nodes }: Pick<SsmTarget, 'nodes'>): Record<string, string> {
  return Object.fromEntries(
    nodes.flatMap(({ name, addresses }) => (addresses.public ? [[addresses.public, name]] : [])),
  )
}
