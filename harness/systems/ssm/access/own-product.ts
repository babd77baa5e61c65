// Runs the licensing commands of the user's own product instance, over SSH or through the user's commands.
import { AccessError, type Access } from '../../../access.ts'
import { ownCommand } from '../../../access/power/own-command.ts'
import { asEvidence } from '../../../text/secrets-in-text.ts'
import { readSecret } from '../../../access/secrets.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { readFacts, textOrigin } from '../../shared/facts/read-facts.ts'
import { productFacts } from '../facts/product-instance.ts'
import { changed } from '../facts/values.ts'
import { parseShowLicenseAll, usingPolicy, type ProductLicensing } from '../parse/show-license-all.ts'
import type { OwnProduct, ProductAction, SsmTarget } from '../target.ts'
import { answered } from '../../../access/unanswered.ts'
import { ifReadable } from '../../../unreadable.ts'

/** Cisco's Smart Agent has the same commands on IOS XE, IOS XR, NX-OS and ASA (LIC222992, steps 4 and 5). */
const smartAgent: Record<ProductAction, string> = {
  status: 'show license all',
  renew: 'license smart renew auth',
  register: 'license smart register idtoken',
  deregister: 'license smart deregister',
}

/** A product may wait for SSM's answer before its command returns. */
const commandLimitMs = 60_000

export class OwnProductConsole {
  readonly product: OwnProduct
  readonly #access: Access

  /** Throws if the target has no product. */
  constructor(access: Access, target = access.target as SsmTarget) {
    const product = target.licensing?.product
    if (!product) throw new AccessError('missing', `the target ${target.name} has no \`licensing.product\``)
    this.product = product
    this.#access = access
  }

  /** Its `status` and `usage` throw when they are used, if Haywire does not understand them. */
  async status(signal: AbortSignal): Promise<ProductLicensing> {
    let said = ''
    const ask = async (): Promise<string> => (said = answered(this.product.name, await this.run('status', signal)))
    const facts = await readFacts(productFacts, textOrigin({ access: this.#access, signal }, ask))
    const others = { authorization: '', transport: '', ...ifReadable(() => parseShowLicenseAll(said)) }
    return changed({ ...others, status: '', usage: {} }, { status: () => facts.status, usage: () => facts.usage })
  }

  /** Returns the output. Neither it nor an error contains the token. */
  async run(action: ProductAction, signal: AbortSignal): Promise<string> {
    const token = action === 'register' ? tokenOf(this.product) : undefined
    const hide = (text: string): string => (token === undefined ? text : text.replaceAll(token, '…'))
    try {
      const said = hide(await this.#send(action, token, signal))
      const title = `${action} on ${this.product.name}`
      if (!('ssh' in this.product)) note(title, { title, text: () => asEvidence(said) })
      return said
    } catch (error) {
      if (!(error instanceof AccessError)) throw error
      // A long command is shortened in messages, which may leave a part of the token. A product that cannot be reached
      // says nothing about the cluster.
      throw new AccessError('broken', hide(error.message).replaceAll(/idtoken \S+/g, 'idtoken …'))
    }
  }

  async #send(action: ProductAction, token: string | undefined, signal: AbortSignal): Promise<string> {
    const { product } = this
    if ('ssh' in product) {
      const command = token === undefined ? smartAgent[action] : `${smartAgent[action]} ${token}`
      const { stdout, stderr } = await this.#access
        .machine(product.name)
        .run(command, { signal, timeoutMs: commandLimitMs })
      return stdout + stderr
    }
    const command = product.commands[action]
    if (command === undefined) throw new Error(`the target has no \`licensing.product.commands.${action}\``)
    return ownCommand(command, {
      called: `the ${action} command of ${product.name}`,
      env: token === undefined ? {} : { HAYWIRE_TOKEN: token },
      folder: product.commands.workingDirectory,
      signal,
    })
  }
}

/** The command for an action, for plans and step titles. */
export function commandOf(product: OwnProduct, action: ProductAction): string {
  return 'ssh' in product ? smartAgent[action] : (product.commands[action] ?? action)
}

/** A token that is one word cannot turn into a second command or an option such as `force`. */
export function tokenOf({ name, token: reference }: OwnProduct): string {
  if (reference === undefined) throw new Error(`the target has no registration token for ${name}`)
  const token = readSecret(reference)
  if (!/^[\w%+/=-]{1,1024}$/.test(token))
    throw new Error(`${reference} is not a registration token: expected one word of letters, digits and %+/=-`)
  return token
}

export function isRegistered({ status }: ProductLicensing): boolean {
  return status === 'REGISTERED'
}

/** A product that is registering, or has a reservation, is neither registered nor unregistered. */
export function isUnregistered({ status }: ProductLicensing): boolean {
  return status.startsWith('UNREGISTERED')
}

/** Why `ssm/products` cannot test this product; undefined if it can. */
export function whyUntestable({ name }: OwnProduct, { status }: ProductLicensing): string | undefined {
  if (status !== usingPolicy) return undefined
  return (
    `${name} has Smart Licensing Using Policy, so it does not register or renew. Haywire does not test its usage ` +
    'reports, nor the tab SL Using Policy'
  )
}

export function licencesUsedBy({ usage }: ProductLicensing): number {
  return Object.values(usage).reduce((sum, { count }) => sum + count, 0)
}
