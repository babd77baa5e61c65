// Registers the user's product for the length of a scenario. As a lease, it is undone however the run ends.
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import {
  commandOf,
  isRegistered,
  isUnregistered,
  OwnProductConsole,
  tokenOf,
  whyUntestable,
} from '../access/own-product.ts'
import type { ProductLicensing } from '../parse/show-license-all.ts'
import type { SsmTarget } from '../target.ts'
import { serverAt } from '../access/server-at.ts'
import { ifReadable } from '../../../unreadable.ts'

interface Registration {
  /** when the product was last seen unregistered, in ms since the epoch */
  unregisteredAt?: number
}

/** A product registers in the background, and retries if its first request fails. */
const doneWithin = '120s'
/** Nothing shows who registered a product. After this long, the user may have replaced a dead run's registration. */
const surelyOursMs = 10 * 60_000

/** Registers the product of `licensing.product` with its token. Healing deregisters it. */
export function productRegistration(product: string): Fault<Registration> {
  return {
    kind: 'product-registration',
    node: product,
    parameters: {},
    title: message('fault.product-registration', "register {product} with the target file's token", { product }),
  }
}

export const productRegistrationKind: FaultKind<Registration> = {
  name: 'product-registration',
  what: 'Registers an unregistered product with SSM On-Prem. Healing deregisters it.',
  details: 'This is a change, not a failure. It is refused if the product is registered already.',
  effect: () => 'unharmed',
  needs: ['product-instance'],
  step: faultStep({
    hits: 'nothing',
    parameters: { product: takes.text },
    make: (_, { product }) => productRegistration(product),
  }),

  async prepare(_parameters, node, { access, signal }) {
    const console = new OwnProductConsole(access)
    tokenOf(console.product)
    const shown = await console.status(signal)
    const why = whyUntestable(console.product, shown)
    if (why !== undefined) throw new Error(why)
    if (!isUnregistered(shown)) throw new Error(`${node} is ${shown.status}, and Haywire never replaces a registration`)
    return { unregisteredAt: Date.now() }
  },

  inject: (_parameters, _node, { access, signal }) => new OwnProductConsole(access).run('register', signal),

  prove: (_parameters, node, context) => becomes(`${node} is registered`, isRegistered, context),

  async heal(parameters, _node, context) {
    if (mayBeTheUsers(parameters, context)) return undefined
    const { access, signal } = context
    const console = new OwnProductConsole(access)
    // A failed registration is deregistered too, because the product keeps retrying it.
    const shown = await console.status(signal)
    // An unknown word may mean that it is registered, which it was not before this fault.
    if (ifReadable(() => shown.status) === 'UNREGISTERED') return undefined
    await untilVipServes(access.target as SsmTarget, signal)
    return console.run('deregister', signal)
  },

  async proveHealed(parameters, node, context) {
    if (!mayBeTheUsers(parameters, context)) return becomes(`${node} is not registered`, isUnregistered, context)
    const { status } = await new OwnProductConsole(context.access).status(context.signal)
    const advice =
      ', and Haywire leaves it so, because you may have registered it since the run. If you have not, ' +
      productRegistrationKind.undo(parameters, node, context.lease, context.access.target)
    return { proven: true, evidence: `${node} is ${status}${status === 'UNREGISTERED' ? '' : advice}` }
  },

  plan(_parameters, node, target) {
    const product = (target as SsmTarget).licensing?.product
    return {
      do: [`in the console of ${node}: ${product ? commandOf(product, 'register') : 'register'}`],
      proof: [`${node} reports that it is registered`],
    }
  },

  undo(_parameters, node, _lease, target) {
    const product = (target as SsmTarget | undefined)?.licensing?.product
    const command = product ? ` with \`${commandOf(product, 'deregister')}\`` : ''
    return `deregister ${node}${command}, and remove it from Product Instances if it is still listed`
  },
}

function mayBeTheUsers({ unregisteredAt = 0 }: Registration, { mayBeLate = false }: FaultContext): boolean {
  return mayBeLate && Math.abs(Date.now() - unregisteredAt) > surelyOursMs
}

function becomes(
  what: string,
  holds: (shown: ProductLicensing) => boolean,
  { access, signal }: FaultContext,
): Promise<Proof> {
  const console = new OwnProductConsole(access)
  return proofOf(
    eventually(
      what,
      async signal => {
        const shown = await console.status(signal)
        return { value: shown, satisfied: holds(shown), observed: `${console.product.name}: ${shown.status}` }
      },
      { within: doneWithin, every: '1s', signal },
    ),
  )
}

/** A product that deregisters during a failover stays listed, so it is deregistered only while SSM can hear it. */
async function untilVipServes(target: SsmTarget, signal: AbortSignal): Promise<void> {
  await eventually(
    'SSM answers at the VIP, so that it learns of the deregistration',
    async signal => {
      const answer = await serverAt(target.vip, target, signal)
      return { value: answer, satisfied: answer.serves, observed: answer.observed }
    },
    { within: '10min', every: '1s', signal },
  )
}
