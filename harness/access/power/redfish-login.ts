// Authenticates Redfish requests: with Basic auth if the BMC accepts it, otherwise with a session. Sessions are closed
// promptly, as a BMC allows few. Redirects are followed only within the BMC.
import { AccessError } from '../../access.ts'
import { limited } from '../../time/deadline.ts'
import { askBmc, type BmcAnswer, type BmcRequest } from './bmc-request.ts'

const sessions = '/redfish/v1/SessionService/Sessions'
/** Old Supermicro and Lenovo BMCs redirect to add a trailing slash, and some redirect to another port. */
const mostRedirects = 5
/** The timeout for closing a session. It is short because the session also expires after a few minutes. */
const endLimitMs = 5_000

interface Login {
  called: string
  url: string
  certificate: string | undefined
  username: string
  password(): string
}

export class RedfishLogin {
  readonly #login: Login
  /** the BMC's origin, updated by redirects */
  #origin: string
  #session: Promise<{ token: string; path: string | undefined } | undefined> | undefined
  #wantsSession = false
  #users = 0

  constructor(login: Login) {
    this.#login = login
    this.#origin = new URL(login.url).origin
  }

  /** Runs `work`, whose requests may share one session, and closes the session afterwards. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    this.#users += 1
    try {
      return await work()
    } finally {
      this.#users -= 1
      if (this.#users === 0) await this.#end()
    }
  }

  /** Returns the response whatever its status. A 401 means that both login methods were refused. */
  async ask(path: string, signal: AbortSignal, post?: unknown): Promise<BmcAnswer> {
    const { username, password } = this.#login
    if (!this.#wantsSession) {
      const authorization = `Basic ${Buffer.from(`${username}:${password()}`).toString('base64')}`
      const answer = await this.#request(path, { authorization, post, signal })
      if (answer.status !== 401 || !(await this.#open(signal))) return answer
      this.#wantsSession = true
    }
    const goesOn = this.#session !== undefined
    const answer = await this.#inSession(path, signal, post)
    if (answer.status !== 401 || !goesOn) return answer
    // The session has expired.
    await this.#end()
    return this.#inSession(path, signal, post)
  }

  async #inSession(path: string, signal: AbortSignal, post: unknown): Promise<BmcAnswer> {
    const session = await this.#open(signal)
    if (session) return this.#request(path, { token: session.token, post, signal })
    throw new AccessError(
      'refused-login',
      `${this.#login.called} now refuses a session for ${this.#login.username}: ` +
        'all sessions may be in use, or the password has changed',
    )
  }

  #open(signal: AbortSignal): Promise<{ token: string; path: string | undefined } | undefined> {
    this.#session ??= this.#logIn(signal)
    const opening = this.#session
    const forget = (): void => {
      if (this.#session === opening) this.#session = undefined
    }
    void opening.then(session => session ?? forget(), forget)
    return opening
  }

  async #logIn(signal: AbortSignal): Promise<{ token: string; path: string | undefined } | undefined> {
    const { username, password } = this.#login
    const post = { UserName: username, Password: password() }
    const { status, token, location, body } = await this.#request(sessions, { post, signal })
    if (status < 200 || status >= 300 || token === undefined) return undefined
    return { token, path: location ?? /"@odata\.id"\s*:\s*"([^"]+)"/.exec(body)?.[1] }
  }

  async #end(): Promise<void> {
    const session = await this.#session?.catch(() => undefined)
    this.#session = undefined
    if (session?.path === undefined) return
    const { path, token } = session
    using limit = limited(endLimitMs)
    await this.#request(path, { method: 'DELETE', token, signal: limit.signal }).catch(() => undefined)
  }

  async #request(path: string, request: Omit<BmcRequest, 'called' | 'certificate'>): Promise<BmcAnswer> {
    const { called, certificate } = this.#login
    let to = this.#within(path, this.#origin)
    for (let left = mostRedirects; ; left -= 1) {
      const answer = await askBmc(to, { ...request, called, ...(certificate === undefined ? {} : { certificate }) })
      if (![301, 302, 307, 308].includes(answer.status) || answer.location === undefined) return answer
      if (left === 0) throw new AccessError('broken', `${called} has a redirect loop at ${path}`)
      to = this.#within(answer.location, to.href)
      this.#origin = to.origin
    }
  }

  /** Resolves a URL. The password may go only to the same origin, or to another HTTPS port of the same host. */
  #within(path: string, base: string): URL {
    const to = new URL(path, base)
    const from = new URL(base)
    const stays = to.origin === from.origin || (to.hostname === from.hostname && to.protocol === 'https:')
    if (stays) return to
    throw new AccessError('broken', `${this.#login.called} refers to ${to.origin}, which must not get its password`)
  }
}
