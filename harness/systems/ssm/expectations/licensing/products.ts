// Actions and assertions for products, which register with a token through their console or GUI and then report usage.
import { brisk } from '../../../../access/http/exchange.ts'
import { say, shows, unlike, type Partially } from '../../../../scenario/steps/matching.ts'
import { message } from '../../../../message.ts'
import type { PollResult } from '../../../../time/eventually.ts'
import type { ExpectOptions } from '../../../shared/expectations.ts'
import type { Load } from '../../../contract/system.ts'
import { commandOn } from '../../../../scenario/titles.ts'
import { newToken, showAccount, smartLicensing } from '../../access/pages/licensing.ts'
import { timeOf } from '../../access/pages/synchronization.ts'
import type { ProductLicensing } from '../../parse/show-license-all.ts'
import type { ProductPage, TransportForm } from '../../access/products.ts'
import { devicePaths, productsEndpoint, Registrations } from '../../workload/registrations.ts'
import type { TargetProduct } from '../../target.ts'
import { exchange } from '../../access/web.ts'
import { check, rowOf } from './shown.ts'
import { Synchronizations } from './synchronizations.ts'

/** What the twin's products print after a report. */
const reportSent = /^Report sent, contact (\S+ \S+)$/

/** A registration attempt: its URL, and its start time on this host's clock, which a twin's products share. */
export interface RegistrationAttempt {
  began: number
  url: string
}

export class Products extends Synchronizations {
  /** The product with this instance name. Throws if the target has none. */
  product(name: string): TargetProduct {
    const found = this.parts.target.surroundings?.products.find(product => product.name === name)
    if (!found)
      throw new Error(
        `no product is called ${name}; there are: ` +
          `${this.parts.target.surroundings?.products.map(product => product.name).join(', ') ?? 'none'}`,
      )
    return found
  }

  /** The DNS name at which products can reach the VIP. */
  get fqdn(): string {
    const { surroundings } = this.parts.target
    if (!surroundings)
      throw new Error(`the target ${this.parts.target.name} has no \`surroundings\`, so its VIP has no DNS name`)
    return surroundings.fqdn
  }

  /** The URL at which products register, by default at the VIP. Smart Transport has its own path. */
  registrationUrl(host = this.parts.target.vip, path: (typeof devicePaths)[number] = devicePaths[0]): string {
    return `https://${host}${path}`
  }

  /** Creates a product registration token for this account. */
  newToken(account: string, description: string): Promise<string> {
    return this.parts.story.step(
      message('step.product-instance-registration-token', 'create a product registration token for {account}', {
        account,
      }),
      () =>
        this.parts.gui.on(
          smartLicensing,
          async (reader, signal) => {
            await showAccount(reader, account, 'General', signal)
            return newToken(reader, description, signal)
          },
          this.parts.story.signal,
        ),
    )
  }

  /** Sets the transport and submits the token on the product's console. Does not check that the registration worked. */
  register(
    product: TargetProduct,
    token: string,
    { url = this.registrationUrl(), again = false } = {},
  ): Promise<RegistrationAttempt> {
    const title = again
      ? message('step.register-again', 'register {product} again at {url}', { product: product.name, url })
      : message('step.register', 'register {product} at {url}', { product: product.name, url })
    return this.parts.story.step(title, async () => {
      await this.parts.around.enter(product, `license smart transport gateway ${url}`, this.parts.story.signal)
      const began = Date.now()
      await this.parts.around.enter(
        product,
        `license smart register idtoken ${token}${again ? ' force' : ''}`,
        this.parts.story.signal,
        {
          mayFail: true,
        },
      )
      return { began, url }
    })
  }

  /** Stops the product's reports and deregisters it if necessary, for example after an earlier scenario. */
  deregister(product: TargetProduct): Promise<void> {
    return this.parts.story.step(
      message('step.registered-no-more', 'deregister {product}', { product: product.name }),
      async () => {
        await this.parts.around.enter(product, 'license smart report off', this.parts.story.signal)
        const { shown } = await this.parts.around.licensing(product, this.parts.story.signal)
        if (shown.status === 'REGISTERED')
          await this.parts.around.enter(product, 'license smart deregister', this.parts.story.signal)
      },
    )
  }

  /** Registers the product in its own GUI, as Cisco's document does, and expects these messages. */
  async expectRegistrationByPage(
    product: TargetProduct,
    token: string,
    said: { transport?: string; registration: string },
    wait: ExpectOptions = {},
  ): Promise<void> {
    const { transport, registration } = said
    await this.parts.story.expect(
      message('step.registered-on-its-own-page', 'register {product} in its own GUI', { product: product.name }),
      {
        check,
        expected: [transport, registration].filter(message => message !== undefined).join(', then '),
        ...wait,
        acts: true,
        look: async signal => {
          const first = await this.parts.around.setTransport(product, this.registrationUrl(), signal)
          const second = await this.parts.around.register(product, token, signal)
          return {
            value: second,
            satisfied: (transport === undefined || first === transport) && second === registration,
            observed: `${first}, then ${second}`,
          }
        },
      },
    )
  }

  /**
   * Expects the attempt to have failed with reason `why`. The default is a certificate that is not valid for the
   * requested host.
   */
  async expectNotRegistered(
    product: TargetProduct,
    attempt: RegistrationAttempt,
    { why = notFor(attempt), ...wait }: ExpectOptions & { why?: RegExp } = {},
  ): Promise<void> {
    await this.parts.story.expect(
      message('step.not-registered', '{product} is not registered', { product: product.name }),
      {
        check,
        expected: `UNREGISTERED - REGISTRATION FAILED, since this attempt: ${String(why)}`,
        ...wait,
        look: async signal => {
          const { status, failure = '' } = (await this.parts.around.licensing(product, signal)).shown
          const at = Date.parse(/\((\S+Z)\)$/.exec(failure)?.[1] ?? '')
          return {
            value: failure,
            satisfied: status === 'UNREGISTERED - REGISTRATION FAILED' && why.test(failure) && at >= attempt.began,
            observed: `${status}: ${failure}`,
          }
        },
      },
    )
  }

  /** Runs a command on the product's console. */
  async enter(product: TargetProduct, command: string): Promise<string> {
    return this.parts.story.step(commandOn(command, product.name), () =>
      this.parts.around.enter(product, command, this.parts.story.signal),
    )
  }

  /** Expects `show license all` on the product to match. */
  async expectProduct(
    product: TargetProduct,
    expected: Partially<ProductLicensing>,
    wait: ExpectOptions = {},
  ): Promise<ProductLicensing | undefined> {
    return this.parts.story.expect(commandOn('show license all', product.name), {
      check,
      expected: say(expected),
      ...wait,
      look: async signal => {
        const { shown } = await this.parts.around.licensing(product, signal)
        return shows(shown, expected)
      },
    })
  }

  /**
   * Expects one of the product's periodic reports to be answered after this call. A report that a failover interrupts
   * takes 30 s to time out.
   */
  async expectReports(product: TargetProduct, wait: ExpectOptions = {}): Promise<void> {
    let began: number | undefined
    await this.parts.story.expect(
      message('step.reports-in-by-itself', '{product} sends periodic reports', { product: product.name }),
      {
        check,
        expected: 'a new report is answered',
        every: '500ms',
        ...wait,
        look: async signal => {
          const { answered, failed, error } = await this.parts.around.reports(product, signal)
          began ??= answered
          return {
            value: answered,
            satisfied: answered > began,
            observed:
              `${answered - began} answered since, ${failed} unanswered in total` +
              (error === null ? '' : `; last error: ${error}`),
          }
        },
      },
    )
  }

  /** Makes the product report now, and expects matching output. */
  async expectReport(product: TargetProduct, said: RegExp, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(message('step.report', '{product} sends a report', { product: product.name }), {
      check,
      expected: String(said),
      every: '500ms',
      ...wait,
      look: async signal => {
        const answer = (
          await this.parts.around.enter(product, 'license smart report', signal, { mayFail: true })
        ).trim()
        return { value: answer, satisfied: said.test(answer), observed: answer }
      },
    })
  }

  /**
   * Makes the product report now. Expects a contact time later than `after`, and the same time on the Product Instances
   * page.
   */
  async expectContactRenewed(
    account: string,
    product: TargetProduct,
    { after, ...wait }: ExpectOptions & { after: string },
  ): Promise<void> {
    await this.expectOnPage(
      message('step.contact', 'the last contact of {product} is updated', { product: product.name }),
      async signal => {
        const said = (await this.parts.around.enter(product, 'license smart report', signal, { mayFail: true })).trim()
        const reported = reportSent.exec(said)?.[1]
        const shown = rowOf(await this.instances(account, signal), product.name)?.lastContact
        return {
          value: shown,
          satisfied: reported !== undefined && timeOf(reported) > timeOf(after) && shown === reported,
          observed: `the product says: ${said}; the page: ${shown ?? 'not listed'}`,
        }
      },
      `Report sent, with a contact later than ${after} that the page shows too`,
      wait,
    )
  }

  /** Expects this server to answer at the VIP's product endpoint, and to redirect browsers to the GUI at the VIP. */
  async expectEndpoint(server: { name: string }, wait: ExpectOptions = {}): Promise<void> {
    const url = `https://${this.parts.target.vip}/`
    await this.parts.story.expect(message('step.endpoint-of-products-at-vip', 'the product endpoint at the VIP'), {
      check,
      expected: `${url} answered by ${server.name}, with a redirect to the GUI at the VIP`,
      ...wait,
      look: async (signal): Promise<PollResult<string | undefined>> => {
        const outcome = await exchange(productsEndpoint(this.parts.target), { method: 'GET', path: '/' }, brisk, signal)
        if ('error' in outcome) return unlike(outcome.error, `${url}: ${outcome.error}`)
        const { status, location, server: answeredBy } = outcome.answer
        return {
          value: location,
          satisfied:
            answeredBy === server.name &&
            location !== undefined &&
            URL.canParse(location) &&
            new URL(location).hostname === this.parts.target.vip,
          observed: `http ${status} from ${answeredBy ?? 'an unknown server'}, redirect to ${location ?? 'nowhere'}`,
        }
      },
    })
  }

  /** @deprecated Use `expectEndpoint`. */
  expectDoor(server: { name: string }, wait: ExpectOptions = {}): Promise<void> {
    return this.expectEndpoint(server, wait)
  }

  async expectProductPage(
    product: TargetProduct,
    expected: Partially<ProductPage>,
    wait: ExpectOptions = {},
  ): Promise<void> {
    await this.parts.story.expect(message('step.page', 'the page of {product}', { product: product.name }), {
      check,
      expected: say(expected),
      ...wait,
      look: async signal => shows(await this.parts.around.page(product, signal), expected),
    })
  }

  async expectTransportForm(product: TargetProduct, expected: TransportForm, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(
      message('step.transports-that-offers', 'the transports that {product} offers', { product: product.name }),
      {
        check,
        expected: say(expected),
        ...wait,
        look: async signal => shows(await this.parts.around.transportForm(product, signal), expected),
      },
    )
  }

  /** Starts a workload that registers `perSecond` simulated products with this account. */
  registerAllTheTime(account: string, token: string, perSecond: number): Promise<Load> {
    return this.parts.story.step(
      message(
        'step.products-second-register-with-from-now',
        'start registering {number} products per second with {account}',
        { number: perSecond, account },
      ),
      () =>
        this.parts.alsoWrite(
          () =>
            new Registrations({
              target: this.parts.target,
              token,
              listed: (prefix, signal) => this.listed(account, prefix, signal),
            }),
          perSecond,
        ),
    )
  }

  /** Sends `count` registrations with an invalid token and expects each to be refused. */
  async expectRefused(count: number, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(
      message('step.products-with-wrong-token', '{number} products with an invalid token are refused', {
        number: count,
      }),
      {
        check,
        expected: 'each is refused',
        ...wait,
        look: async () => {
          const products = new Registrations({ target: this.parts.target, token: 'none', listed: async () => [] })
          const others: string[] = []
          for (let number = 1; number <= count; number += 1) {
            const answer = await products.create(`refused-${number}`)
            const said = answer.phase === 'ok' ? 'registered' : answer.error
            if (!said.startsWith('http 4')) others.push(`number ${number}: ${said}`)
          }
          return { value: others, satisfied: others.length === 0, observed: others.join(', ') || 'all were refused' }
        },
      },
    )
  }

  /** Expects a new registration from this workload to be acknowledged. */
  async expectRegistering(load: Load, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(message('step.products-that-ask-now-registered', 'new products can register'), {
      check,
      expected: message('reason.registration-asked-for-now-acknowledged', 'a new registration is acknowledged'),
      ...wait,
      look: async signal => {
        await load.acknowledgedOnce(signal)
        return { value: true, satisfied: true, observed: 'acknowledged' }
      },
    })
  }
}

/** OpenSSL's error for a certificate that does not match the host. */
function notFor({ url }: RegistrationAttempt): RegExp {
  return new RegExp(
    `certificate verify failed.*not valid for '${new URL(url).hostname.replaceAll('.', String.raw`\.`)}'`,
  )
}
