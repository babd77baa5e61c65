// A workload that keeps registering products. Each is one instance and uses one licence.
import type { Access } from '../../../access.ts'
import type { SsmTarget } from '../target.ts'
import { registrations } from './writes.ts'
import type { CreateAnswer, Writer, RecordReader } from '../../../workload/workload.ts'
import { literal, query, replayed } from '../access/sql.ts'
import { brisk } from '../../../access/http/exchange.ts'
import { exchange, placeAt, type WebExchange, type WebPlace } from '../access/web.ts'

/** The port of the product endpoint. */
const port = 443
/** The paths for Transport Gateway and Smart Transport. */
export const devicePaths = ['/Transportgateway/services/DeviceRequestHandler', '/SmartTransport'] as const
/** The licence that each simulated product uses. */
export const loadLicence = 'Load License'

/** The product endpoint at the VIP, with the CA that products trust. Throws if the target has no `surroundings`. */
export function productsEndpoint(target: SsmTarget): WebPlace {
  const { name, surroundings } = target
  if (!surroundings) throw new Error(`the target ${name} has no \`surroundings\`, so products cannot register`)
  return placeAt(target, port, surroundings.licensingCa)
}

export class Registrations implements Writer {
  readonly writes = registrations
  readonly #target: SsmTarget
  readonly #place: WebPlace
  readonly #token: string
  /** Reads the registered names from the account's Product Instances page. */
  readonly #listed: (prefix: string, signal: AbortSignal) => Promise<string[]>

  constructor({
    target,
    token,
    listed,
  }: {
    target: SsmTarget
    token: string
    listed: (prefix: string, signal: AbortSignal) => Promise<string[]>
  }) {
    this.#target = target
    this.#place = productsEndpoint(target)
    this.#token = token
    this.#listed = listed
  }

  /** A product sends its token with every registration. */
  async logIn(): Promise<void> {
    /* there is no session */
  }

  async create(name: string): Promise<CreateAnswer> {
    const message = {
      message: 'register',
      token: this.#token,
      name,
      product_type: 'LOAD',
      udi: `UDI_PID:LOAD; UDI_SN:${name};`,
      transport: 'Transport Gateway',
      licences: { [loadLicence]: 1 },
    }
    return judgeRegistration(
      await exchange(this.#place, { method: 'POST', path: devicePaths[0], json: message }, brisk),
    )
  }

  readers(access: Access): RecordReader[] {
    const databases = this.#target.capabilities.sql
      ? this.#target.nodes.map(({ name: node }) => ({
          node,
          read: (prefix: string, signal: AbortSignal) => this.#readDatabase(access, node, prefix, signal),
        }))
      : []
    return [{ node: 'vip', forClients: true, read: this.#listed }, ...databases]
  }

  /** Registrations are deleted with their account. */
  async remove(): Promise<{ removed: number; left: number }> {
    return { removed: 0, left: 0 }
  }

  /** Returns each name once per licence counted for it. */
  async #readDatabase(access: Access, node: string, prefix: string, signal: AbortSignal): Promise<string[]> {
    await replayed(access, node, signal)
    const names = await query(
      access.root(node),
      'ssm',
      `select name from instances join usage on instance = id, generate_series(1, quantity) where starts_with(name, '${literal(prefix)}') order by name`,
      signal,
    )
    return names.split('\n').filter(name => name !== '')
  }
}

/** Classifies the response to a registration as acknowledged, refused or unknown. */
export function judgeRegistration(outcome: WebExchange): CreateAnswer {
  if ('error' in outcome) return { phase: outcome.sent ? 'info' : 'fail', error: outcome.error }
  const { status, server } = outcome.answer
  if (status === 200) return { phase: 'ok', ...(server === undefined ? {} : { node: server }) }
  // A 4xx is a definite refusal. A 5xx may be sent after the registration was stored.
  return { phase: status >= 400 && status < 500 ? 'fail' : 'info', error: `http ${status}` }
}
