// A client for SSM's REST API. Paths, bodies and field names follow public programs: centreon/centreon-plugins
// (src/apps/cisco/ssms/restapi) and anechai/ciscoSL_On-Prem_account.
import { longTimeouts, type HttpTimeouts } from '../../../access/http/exchange.ts'
import { readSecret } from '../../../access/secrets.ts'
import type { Login } from '../../../workload/held-login.ts'
import { prefixes, readiness } from '../endpoints.ts'
import type { SsmTarget } from '../target.ts'
import { LogInRefused, UserToken, type Token } from './user-token.ts'
import {
  exchange,
  tokenPath,
  webAtVip,
  type WebExchange,
  type WebPlace,
  type WebAnswer,
  type WebRequest,
} from './web.ts'
import { productTrial } from '../../../access/password-trial.ts'
import { noAnswerIn } from '../../../text/no-answer.ts'

/** Credentials created on the API Toolkit page. */
export interface ApiClient {
  id: string
  secret: string
}

export interface RestLicence {
  license: string
  status: string
  quantity: number
  inUse: number
  available: number
}

export class SsmRest {
  readonly #place: WebPlace
  readonly #target: SsmTarget
  readonly #userToken: UserToken
  /** The API's path prefix, once it is known. */
  #prefix: string | undefined

  constructor(target: SsmTarget) {
    this.#target = target
    this.#place = webAtVip(target)
    this.#userToken = new UserToken(signal => this.#tokenOfUser(signal))
  }

  licences(client: ApiClient | 'user', account: string, signal: AbortSignal): Promise<RestLicence[]> {
    return this.#list(client, account, 'licenses', { limit: -1 }, signal)
  }

  alerts(
    client: ApiClient | 'user',
    account: string,
    signal: AbortSignal,
  ): Promise<{ severity: string; message: string }[]> {
    return this.#list(client, account, 'alerts', {}, signal)
  }

  /**
   * Sends one request as the target's user. Rejects only if the login fails. A request refused for an expired token had
   * no effect, so it is repeated with a new token.
   */
  async asUser(
    wanted: Omit<WebRequest, 'bearer'>,
    timeouts: HttpTimeouts = longTimeouts,
    signal?: AbortSignal,
  ): Promise<WebExchange> {
    const bearer = await this.#userToken.bearer(signal)
    const outcome = await this.#ask({ ...wanted, bearer }, timeouts, signal)
    if (!('answer' in outcome)) return outcome
    const { status } = outcome.answer
    if (status < 400) this.#userToken.worked(bearer)
    if (!refusals.includes(status) || !(await this.#userToken.refused(bearer))) return outcome
    return this.asUser(wanted, timeouts, signal)
  }

  /** A login whose token is never renewed automatically, and is tested on this path. */
  login(path: string): Login {
    let bearer = ''
    return {
      open: async signal => {
        bearer = (await this.#tokenOfUser(signal)).bearer
        return {}
      },
      use: async signal => {
        const outcome = await this.#ask({ method: 'GET', path, bearer }, longTimeouts, signal)
        if ('error' in outcome) throw new Error(`${path}: ${outcome.error}`)
        const { status, body } = outcome.answer
        const state = status === 200 && !isNoResult(body) ? 'works' : refusals.includes(status) ? 'ended' : 'broken'
        return { state, observed: `http ${status}` }
      },
    }
  }

  async #list<T>(
    client: ApiClient | 'user',
    account: string,
    what: string,
    json: object,
    signal: AbortSignal,
  ): Promise<T[]> {
    const path = `/api/v1/accounts/${encodeURIComponent(account)}/${what}`
    const wanted = { method: 'POST', path, json } as const
    const outcome =
      client === 'user' ? this.asUser(wanted, longTimeouts, signal) : this.#asClient(client, wanted, signal)
    const body = bodyOf(path, await outcome)
    const rows = (JSON.parse(body) as Record<string, T[]>)[what]
    if (!Array.isArray(rows)) throw new Error(`${path}: expected a list of ${what}; got ${body.slice(0, 200)}`)
    return rows
  }

  async #asClient({ id, secret }: ApiClient, wanted: WebRequest, signal: AbortSignal): Promise<WebExchange> {
    const form = { grant_type: 'client_credentials', client_id: id, client_secret: secret }
    const { bearer } = await this.#token(form, signal)
    return this.#ask({ ...wanted, bearer }, longTimeouts, signal)
  }

  /** Finds this release's path prefix before the first request. */
  async #ask(wanted: WebRequest, timeouts: HttpTimeouts, signal: AbortSignal | undefined): Promise<WebExchange> {
    if (this.#prefix === undefined) {
      const found = await this.#find('GET', readiness.path, undefined, timeouts, signal)
      if ('error' in found) return { error: found.error, sent: false }
      this.#prefix = found.prefix
    }
    return exchange(this.#place, { ...wanted, path: `${this.#prefix}${wanted.path}` }, timeouts, signal)
  }

  async #tokenOfUser(signal: AbortSignal | undefined): Promise<Token> {
    const { gui, api } = this.#target
    using trial = await productTrial(this.#target, { ...gui, at: 'API', place: gui.url }, signal)
    if (trial.refusal !== undefined) throw new LogInRefused(trial.refusal)
    const token = await this.#token(
      {
        grant_type: 'password',
        username: gui.username,
        password: readSecret(gui.password),
        ...(api?.client ? { client_id: readSecret(api.client.id), client_secret: readSecret(api.client.secret) } : {}),
      },
      signal,
    ).catch((error: unknown) => {
      if (error instanceof LogInRefused) trial.rejected(error.message)
      throw error
    })
    trial.accepted()
    return token
  }

  async #token(form: Record<string, string>, signal: AbortSignal | undefined): Promise<Token> {
    const found = await this.#find('POST', tokenPath, form, longTimeouts, signal)
    if ('error' in found) throw new Error(`${tokenPath}: ${found.error}`)
    const { status, body } = found.answer
    if ([400, ...refusals].includes(status))
      throw new LogInRefused(`${tokenPath}: http ${status}: ${body.slice(0, 200)}`)
    const { access_token: bearer, expires_in: lastsS = Infinity } = JSON.parse(bodyOf(tokenPath, found)) as TokenAnswer
    return { bearer, lastsMs: Number(lastsS) * 1000 }
  }

  /** Finds the prefix under which the API answers, rather than a not-found page. */
  async #find(
    method: 'GET' | 'POST',
    path: string,
    form: Record<string, string> | undefined,
    timeouts: HttpTimeouts,
    signal: AbortSignal | undefined,
  ): Promise<{ prefix: string; answer: WebAnswer } | { error: string }> {
    const elsewhere: string[] = []
    for (const prefix of prefixes) {
      const wanted = { method, path: `${prefix}${path}`, ...(form ? { form } : {}) }
      const outcome = await exchange(this.#place, wanted, timeouts, signal)
      if ('error' in outcome) return { error: outcome.error }
      const { answer } = outcome
      if (isOfApi(answer)) return { prefix, answer }
      elsewhere.push(`http ${answer.status} at ${prefix}${path}`)
    }
    return { error: elsewhere.join(', ') }
  }
}

/** RFC 6749, 5.1 */
interface TokenAnswer {
  access_token: string
  /** in s */
  expires_in?: number | string
}

const refusals = readiness.refusedWith

function isOfApi({ status, body }: WebAnswer): boolean {
  return refusals.includes(status) || (status !== 404 && status !== 405 && /^\s*[{[]/.test(body))
}

/** Returns the body of a 200 response, and throws otherwise. */
export function bodyOf(path: string, outcome: WebExchange): string {
  if ('error' in outcome) throw new Error(`${path}: ${outcome.error}`)
  const { status, body } = outcome.answer
  if (status !== 200 || isNoResult(body)) throw new Error(`${path}: http ${status}: ${body.slice(0, 200)}`)
  return body
}

/** Whether a body is a web page or an error. A proxy or a login page may send either with status 200. */
export function isNoResult(body: string): boolean {
  try {
    return /^(?:error|failed|failure)$/i.test(String(Object(JSON.parse(body)).status))
  } catch {
    return /^\s*</.test(body) || noAnswerIn(body) !== undefined
  }
}
