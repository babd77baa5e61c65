// Products that register all the time, as the workload's clients: each is one instance, and takes one licence.
import type { Access } from '../../access.ts'
import type { SsmTarget } from './target.ts'
import { registrations } from './writes.ts'
import type { CreateAnswer, Writer, RecordReader } from '../../workload/workload.ts'
import { literal, query, replayed } from './sql.ts'
import { brisk } from '../../access/exchange.ts'
import { exchange, placeAt, type WebExchange, type WebPlace } from './web.ts'

/** As `surroundings` of a target have it: the products' door. */
const port = 443
/** Of the transport gateway, and of the smart transport. */
export const devicePaths = ['/Transportgateway/services/DeviceRequestHandler', '/SmartTransport'] as const
/** Of which each of them uses one. */
export const loadLicence = 'Load License'

/** Where products come in at the VIP, and whose certificates they believe. Throws where none is let in. */
export function productsEndpoint(target: SsmTarget): WebPlace {
  const { name, surroundings } = target
  if (!surroundings) throw new Error(`nothing stands around the target ${name}: no product would be let in`)
  return placeAt(target, port, surroundings.licensingCa)
}

export class Registrations implements Writer {
  readonly writes = registrations
  readonly #target: SsmTarget
  readonly #place: WebPlace
  readonly #token: string
  /** their names, from the page Product Instances of their account */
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

  /** A product shows its token with every registration. */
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

  /** They go with their account. */
  async remove(): Promise<{ removed: number; left: number }> {
    return { removed: 0, left: 0 }
  }

  /** Each name as often as licences are counted for it: not at all where none is. */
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

/** What the answer says of the registration. */
export function judgeRegistration(outcome: WebExchange): CreateAnswer {
  if ('error' in outcome) return { phase: outcome.sent ? 'info' : 'fail', error: outcome.error }
  const { status, server } = outcome.answer
  if (status === 200) return { phase: 'ok', ...(server === undefined ? {} : { node: server }) }
  // 4xx is the product's no; a 5xx may have been said after it was written.
  return { phase: status >= 400 && status < 500 ? 'fail' : 'info', error: `http ${status}` }
}
