// Products register with a token, by their consoles or their own pages, and report in from then on.
import { brisk } from '../../../access/exchange.ts'
import { say, shows, unlike, type Partially } from '../../../steps/matching.ts'
import { message } from '../../../message.ts'
import type { PollResult } from '../../../time/eventually.ts'
import type { ExpectOptions } from '../../expectations.ts'
import type { Load } from '../../system.ts'
import { commandOn } from '../../titles.ts'
import { newToken, showAccount, smartLicensing } from '../pages/licensing.ts'
import { timeOf } from '../pages/synchronization.ts'
import type { ProductLicensing } from '../parse/show-license-all.ts'
import type { ProductPage, TransportForm } from '../products.ts'
import { devicePaths, productsEndpoint, Registrations } from '../registrations.ts'
import type { TargetProduct } from '../target.ts'
import { exchange } from '../web.ts'
import { check, rowOf } from './shown.ts'
import { Synchronizations } from './synchronizations.ts'

/** As the twin's products say it. */
const reportSent = /^Report sent, contact (\S+ \S+)$/

/** A registration that was tried: when, by this host's clock, which a twin's products share; and where. */
export interface RegistrationAttempt {
  began: number
  url: string
}

export class Products extends Synchronizations {
  /** By the name that products have; throws where the target has none of it. */
  product(name: string): TargetProduct {
    const found = this.parts.target.surroundings?.products.find(product => product.name === name)
    if (!found)
      throw new Error(
        `no product is called ${name}; there are: ${this.parts.target.surroundings?.products.map(product => product.name).join(', ') ?? 'none'}`,
      )
    return found
  }

  /** The name by which products may reach the VIP. */
  get fqdn(): string {
    const { surroundings } = this.parts.target
    if (!surroundings)
      throw new Error(`nothing stands around the target ${this.parts.target.name}, so nobody knows it by another name`)
    return surroundings.fqdn
  }

  /** Where products register: at the VIP, or by a name for it; those of the smart transport have a path of their own. */
  registrationUrl(host = this.parts.target.vip, path: (typeof devicePaths)[number] = devicePaths[0]): string {
    return `https://${host}${path}`
  }

  /** A token of that account, to register products with. */
  newToken(account: string, description: string): Promise<string> {
    return this.parts.story.step(
      message('step.product-instance-registration-token', 'a product instance registration token of {account}', {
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

  /** By the product's console: transport, then token. Whether that is a registration is for an expectation to say. */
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

  /** Whatever an earlier scenario left of it: it reports in no more, and is registered no more. */
  deregister(product: TargetProduct): Promise<void> {
    return this.parts.story.step(
      message('step.registered-no-more', '{product} is registered no more', { product: product.name }),
      async () => {
        await this.parts.around.enter(product, 'license smart report off', this.parts.story.signal)
        const { shown } = await this.parts.around.licensing(product, this.parts.story.signal)
        if (shown.status === 'REGISTERED')
          await this.parts.around.enter(product, 'license smart deregister', this.parts.story.signal)
      },
    )
  }

  /** By the product's own pages, as the document shows it. */
  async expectRegistrationByPage(
    product: TargetProduct,
    token: string,
    said: { transport?: string; registration: string },
    wait: ExpectOptions = {},
  ): Promise<void> {
    const { transport, registration } = said
    await this.parts.story.expect(
      message('step.registered-on-its-own-page', '{product} is registered on its own page', { product: product.name }),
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
   * That attempt failed, and the product says why: it could not verify the certificate for the host that it asked, or
   * for that other reason.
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

  /** A command of the product's console. */
  async enter(product: TargetProduct, command: string): Promise<string> {
    return this.parts.story.step(commandOn(command, product.name), () =>
      this.parts.around.enter(product, command, this.parts.story.signal),
    )
  }

  /** `show license all` on the product says so. */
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
   * It reports in by itself, and a report was answered after this call. One that a failover cut off takes 30 s to be
   * given up.
   */
  async expectReports(product: TargetProduct, wait: ExpectOptions = {}): Promise<void> {
    let began: number | undefined
    await this.parts.story.expect(
      message('step.reports-in-by-itself', '{product} reports in by itself', { product: product.name }),
      {
        check,
        expected: 'a report that was answered from now on',
        every: '500ms',
        ...wait,
        look: async signal => {
          const { answered, failed, error } = await this.parts.around.reports(product, signal)
          began ??= answered
          return {
            value: answered,
            satisfied: answered > began,
            observed: `${answered - began} more answered since, ${failed} not answered in all${error === null ? '' : `; the last: ${error}`}`,
          }
        },
      },
    )
  }

  /** The product reports in now, and says that. */
  async expectReport(product: TargetProduct, said: RegExp, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(message('step.report', 'a report of {product}', { product: product.name }), {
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
   * The product reports in now: the contact that it is told is later than `after`, and the page Product Instances shows
   * the same.
   */
  async expectContactRenewed(
    account: string,
    product: TargetProduct,
    { after, ...wait }: ExpectOptions & { after: string },
  ): Promise<void> {
    await this.expectOnPage(
      message('step.contact', 'a contact of {product}', { product: product.name }),
      async signal => {
        const said = (await this.parts.around.enter(product, 'license smart report', signal, { mayFail: true })).trim()
        const told = reportSent.exec(said)?.[1]
        const shown = rowOf(await this.instances(account, signal), product.name)?.lastContact
        return {
          value: shown,
          satisfied: told !== undefined && timeOf(told) > timeOf(after) && shown === told,
          observed: `the product says: ${said}; the page: ${shown ?? 'not listed'}`,
        }
      },
      `Report sent, contact later than ${after}, and that on the page`,
      wait,
    )
  }

  /** The products' door at the VIP is open, by that server, and sends who comes with a browser on to the VIP. */
  async expectDoor(server: { name: string }, wait: ExpectOptions = {}): Promise<void> {
    const url = `https://${this.parts.target.vip}/`
    await this.parts.story.expect(message('step.endpoint-of-products-at-vip', 'the door of the products at the VIP'), {
      check,
      expected: `${url} answered by ${server.name}, and the way to the GUI at the VIP`,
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
          observed: `http ${status} by ${answeredBy ?? 'nobody who says so'}, to ${location ?? 'nowhere'}`,
        }
      },
    })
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

  /**
   * Products of the workload's, beside those that have a console: from now on so many a second register with that
   * account.
   */
  registerAllTheTime(account: string, token: string, perSecond: number): Promise<Load> {
    return this.parts.story.step(
      message(
        'step.products-second-register-with-from-now',
        '{number} products a second register with {account} from now on',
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

  /** So many with a token that nobody gave them: each is refused, and none takes anything from who comes after. */
  async expectRefused(count: number, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(
      message('step.products-with-wrong-token', '{number} products with a wrong token', { number: count }),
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
          return { value: others, satisfied: others.length === 0, observed: others.join(', ') || 'each was' }
        },
      },
    )
  }

  /** A product of theirs that asks from now on is let in. */
  async expectRegistering(load: Load, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(
      message('step.products-that-ask-now-registered', 'products that ask now are registered'),
      {
        check,
        expected: message(
          'reason.registration-asked-for-now-acknowledged',
          'a registration asked for now is acknowledged',
        ),
        ...wait,
        look: async signal => {
          await load.acknowledgedOnce(signal)
          return { value: true, satisfied: true, observed: 'acknowledged' }
        },
      },
    )
  }
}

/** As OpenSSL words it. */
function notFor({ url }: RegistrationAttempt): RegExp {
  return new RegExp(
    `certificate verify failed.*not valid for '${new URL(url).hostname.replaceAll('.', String.raw`\.`)}'`,
  )
}
