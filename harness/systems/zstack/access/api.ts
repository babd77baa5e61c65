// A client for the platform's REST API: one login, synchronous queries, and changes that run as asynchronous jobs.
import { createHash } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../../../access.ts'
import {
  exchangeHttp,
  noteAnswer,
  longTimeouts,
  type HttpExchange,
  type HttpPlace,
  type HttpTimeouts,
} from '../../../access/http/exchange.ts'
import { readSecret } from '../../../access/secrets.ts'
import type { LoginState } from '../../../workload/held-login.ts'
import { placeOf } from '../endpoints.ts'
import type { ZstackTarget } from '../target.ts'
import { words } from '../labels.ts'
import { passwordTrial } from '../../../access/password-trial.ts'
import { tlsContext } from '../../../access/http/tls-context.ts'

const prefix = words.apiPrefix.is
const logInPath = '/accounts/login'
const sessionsPath = '/accounts/sessions'
/** Error codes, from the platform's conf/errorCodes/identity.xml. */
const loginRefused = 'ID.1000'
const sessionInvalid = 'ID.1001'
/** An account is limited to 500 sessions of two hours. This error has the same code as a wrong password. */
const sessionsUsedUp = /limit of max allowed concurrent/i
/** The timeout for a job that migrates VMs between hosts. */
export const movingMs = 600_000
/** Long lists are read in pages, because the platform blocks other requests while it writes a response. */
const pageSize = 200
/** Logging out is not worth a long wait. */
const goodbye: HttpTimeouts = { connectMs: 1000, answerMs: 3000 }
/** The interval for polling a job. */
const pollMs = 50

/** The outcome of a change. Only `done` means that the change was stored. */
export type ApiOutcome =
  | { state: 'done'; answer: unknown }
  | {
      state: 'refused' | 'unknown'
      why: string
      /** the platform's own error code, if it has sent one */
      code?: string | undefined
    }

/** The API's address, and an account. */
export interface ApiLogin extends Pick<ZstackTarget, 'trustedCertificates'> {
  managementVm: Partial<ZstackTarget['managementVm']> &
    Pick<ZstackTarget['managementVm'], 'api' | 'username' | 'password'>
}

/** Refused logins, by address, account and password. This process never retries them. */
const refusals = new Map<string, ApiError>()

/** An error response from the API, with its code and message. */
export class ApiError extends Error {
  override name = 'ApiError'
  readonly code: string | undefined
  /** the HTTP status, if the platform has sent an error */
  readonly status?: number | undefined

  constructor(message: string, code?: string, status?: number) {
    super(message)
    this.status = status
    this.code = code
  }
}

/** Uses one session for all requests. Call `close` to release it, because an account has a limited number. */
export class ZstackApi implements AsyncDisposable {
  readonly #place: HttpPlace
  readonly #vm: ApiLogin['managementVm']
  #session: Promise<string> | undefined

  constructor({ managementVm, trustedCertificates: pinned }: ApiLogin) {
    this.#vm = managementVm
    const { api } = managementVm
    this.#place = { ...placeOf(api), ...(api.startsWith('https:') ? { secureContext: tlsContext({}), pinned } : {}) }
  }

  async logIn(timeouts: HttpTimeouts, signal?: AbortSignal): Promise<void> {
    await this.#loggedIn(timeouts, signal)
  }

  /** Ends the session, if there is one. If the platform is unreachable, the session expires after two hours. */
  async close(): Promise<void> {
    const session = await this.#session?.catch(() => undefined)
    this.#session = undefined
    if (session === undefined) return
    await exchangeHttp(
      this.#place,
      {
        method: 'DELETE',
        path: `${prefix}${sessionsPath}/${session}`,
        headers: { authorization: `OAuth ${session}` },
      },
      goodbye,
    )
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** One query with the present session. Unlike other requests, it does not log in again if that has ended. */
  async trySession(signal: AbortSignal): Promise<LoginState> {
    const asked = await this.#ask('GET', '/hosts?limit=1', undefined, longTimeouts, signal)
    if ('error' in asked) throw new Error(asked.error)
    const { status, body } = asked.answer
    if (status === 200 && body.includes('"inventories"')) return { state: 'works', observed: 'http 200' }
    return { state: codeIn(body) === sessionInvalid ? 'ended' : 'broken', observed: saidNo(status, body) }
  }

  /** Tests whether the API accepts a request without a login, and a login to the account with a wrong password. */
  async letsIn(account: string, signal: AbortSignal): Promise<{ stranger: boolean; wrongPassword: boolean }> {
    const answered = async (asking: ReturnType<typeof logInWith> | { method: string; path: string }) => {
      const outcome = await exchangeHttp(this.#place, asking, longTimeouts, signal)
      if ('error' in outcome) throw new Error(outcome.error)
      const { status, body } = outcome.answer
      // The platform refuses a login with status 503 too, but then gives a code.
      if (status >= 500 && codeIn(body) === undefined) throw new Error(`${asking.path}: http ${status}`)
      return status < 300
    }
    return {
      stranger: await answered({ method: 'GET', path: `${prefix}/hosts` }),
      wrongPassword: await answered(logInWith(account, `not ${readSecret(this.#vm.password)}`)),
    }
  }

  /** Runs a query, which returns at most 1000 results. Rejects on a timeout or an error response. */
  async read<T>(path: string, timeouts: HttpTimeouts, signal?: AbortSignal): Promise<T[]> {
    const { inventories } = await this.#get<{ inventories?: T[] }>(path, timeouts, signal)
    if (!Array.isArray(inventories)) throw new ApiError(`${path}: the response has no list`)
    return inventories
  }

  /** Reads all results of a query, page by page. `query` adds conditions such as `q=type=UserVm`. */
  async readAll<T extends { uuid: string }>(
    path: string,
    {
      query,
      patience: timeouts,
      signal,
    }: { query?: string | undefined; patience: HttpTimeouts; signal?: AbortSignal | undefined },
  ): Promise<T[]> {
    // Concurrent changes shift rows between pages, so a row may appear twice.
    const found = new Map<string, T>()
    for (let start = 0; ; start += pageSize) {
      const asked = [query, 'sort=uuid', `limit=${pageSize}`, `start=${start}`].filter(Boolean).join('&')
      const page = await this.read<T>(`${path}?${asked}`, timeouts, signal)
      for (const row of page) found.set(row.uuid, row)
      if (page.length < pageSize) return [...found.values()]
    }
  }

  /** Returns a business VM's HA level: `NeverStop` or `None`. */
  async levelOf(vm: string, timeouts: HttpTimeouts, signal?: AbortSignal): Promise<string> {
    return (
      (await this.#get<{ level?: string | null }>(`/vm-instances/${vm}/ha-levels`, timeouts, signal)).level ?? 'None'
    )
  }

  /** Requests a change and waits up to `doneWithinMs` for its job. Network and product errors become the outcome. */
  async change(
    method: string,
    path: string,
    body: unknown,
    timeouts: HttpTimeouts,
    doneWithinMs = timeouts.answerMs,
  ): Promise<ApiOutcome> {
    const outcome = await this.#tryTo(method, path, body, timeouts, doneWithinMs)
    // The platform checks the session before it acts, so it is safe to retry after an expired session.
    return outcome === 'not logged in'
      ? this.#tryTo(method, path, body, timeouts, doneWithinMs).then(again =>
          again === 'not logged in' ? { state: 'refused', why: 'the platform rejects every new session' } : again,
        )
      : outcome
  }

  async #tryTo(
    method: string,
    path: string,
    body: unknown,
    timeouts: HttpTimeouts,
    doneWithinMs: number,
  ): Promise<ApiOutcome | 'not logged in'> {
    const began = performance.now()
    let asked: HttpExchange
    try {
      asked = await this.#ask(method, path, body, timeouts)
    } catch (error) {
      // Without a session, the request was never sent.
      return { state: 'refused', why: `login: ${(error as Error).message}` }
    }
    if ('error' in asked) return { state: asked.sent ? 'unknown' : 'refused', why: asked.error }
    const { status, body: text } = asked.answer
    if (codeIn(text) === sessionInvalid) return 'not logged in'
    if (status === 200) return { state: 'done', answer: contentOf(text) }
    if (status !== 202)
      return { state: status < 500 ? 'refused' : 'unknown', why: saidNo(status, text), code: codeIn(text) }
    const { location } = contentOf(text) as { location: string }
    // Use only the path: the host in the URL is the server's own idea of its address.
    const job = new URL(location, 'http://platform').pathname.slice(prefix.length)
    while (performance.now() - began < doneWithinMs) {
      const outcome = await this.#ask('GET', job, undefined, timeouts).catch((error: Error) => ({
        error: error.message,
      }))
      if ('error' in outcome) return { state: 'unknown', why: outcome.error }
      const { status, body: text } = outcome.answer
      if (status === 200) return { state: 'done', answer: contentOf(text) }
      if (codeIn(text) === sessionInvalid) return 'not logged in'
      // A failed job may have been partly applied.
      if (status !== 202) return { state: 'unknown', why: saidNo(status, text), code: codeIn(text) }
      await pause(pollMs)
    }
    return { state: 'unknown', why: 'timeout' }
  }

  async #get<T>(path: string, timeouts: HttpTimeouts, signal: AbortSignal | undefined): Promise<T> {
    const asked = await this.#ask('GET', path, undefined, timeouts, signal)
    const ended = 'answer' in asked && codeIn(asked.answer.body) === sessionInvalid
    return answerOf(path, ended ? await this.#ask('GET', path, undefined, timeouts, signal) : asked) as T
  }

  async #ask(
    method: string,
    path: string,
    body: unknown,
    timeouts: HttpTimeouts,
    signal?: AbortSignal,
  ): Promise<HttpExchange> {
    const session = await this.#loggedIn(timeouts, signal)
    const outcome = await exchangeHttp(
      this.#place,
      {
        method,
        path: `${prefix}${path}`,
        headers: { authorization: `OAuth ${session}`, 'content-type': 'application/json;charset=UTF-8' },
        ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      },
      timeouts,
      signal,
    )
    noteAnswer({ method, path }, outcome)
    if ('answer' in outcome && codeIn(outcome.answer.body) === sessionInvalid) await this.#forget(session)
    return outcome
  }

  /** Drops an expired session, unless another request has already replaced it. */
  async #forget(ended: string): Promise<void> {
    const session = this.#session
    const current = await session?.catch(() => undefined)
    if (current === ended && this.#session === session) this.#session = undefined
  }

  async #loggedIn(timeouts: HttpTimeouts, signal: AbortSignal | undefined): Promise<string> {
    this.#session ??= this.#begin(timeouts, signal)
    const session = this.#session
    return session.catch((error: unknown) => {
      if (this.#session === session) this.#session = undefined
      throw error
    })
  }

  async #begin(timeouts: HttpTimeouts, signal: AbortSignal | undefined): Promise<string> {
    const { api, username } = this.#vm
    const password = readSecret(this.#vm.password)
    const login = JSON.stringify([api, username, password])
    const refused = refusals.get(login)
    if (refused) throw refused
    using trial = await passwordTrial({ account: `API ${username}`, place: api, password }, signal)
    if (trial.refusal !== undefined) throw new ApiError(trial.refusal, loginRefused)
    const outcome = await exchangeHttp(this.#place, logInWith(username, password), timeouts, signal)
    try {
      const { uuid } = (answerOf(logInPath, outcome) as { inventory: { uuid: string } }).inventory
      trial.accepted()
      return uuid
    } catch (error) {
      // Never resend a wrong password: the platform would demand a verification code and lock users out.
      if (isWrongLogIn(error)) {
        refusals.set(login, error)
        trial.rejected(error.message)
      }
      throw error
    }
  }
}

/** True if the platform rejected the account name or the password. */
export function isWrongLogIn(error: unknown): error is ApiError {
  return error instanceof ApiError && error.code === loginRefused && !sessionsUsedUp.test(error.message)
}

/** Logs in, runs `work` and logs out. */
export async function loggedIn<T>(
  { access }: { access: Pick<Access, 'target'> },
  work: (api: ZstackApi) => Promise<T>,
): Promise<T> {
  await using api = new ZstackApi(access.target as ZstackTarget)
  return await work(api)
}

function logInWith(accountName: string, password: string) {
  const digest = createHash('sha512').update(password).digest('hex')
  return {
    method: 'PUT',
    path: `${prefix}${logInPath}`,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ logInByAccount: { accountName, password: digest } }),
  }
}

function answerOf(path: string, outcome: HttpExchange): unknown {
  if ('error' in outcome) throw new Error(`${path}: ${outcome.error}`)
  const { status, body } = outcome.answer
  if (status !== 200 || errorIn(body)) throw new ApiError(`${path}: ${saidNo(status, body)}`, codeIn(body), status)
  try {
    return contentOf(body)
  } catch {
    throw new ApiError(`${path}: expected JSON; got ${body.slice(0, 200)}`)
  }
}

/** Some responses have an empty body, such as that of a finished deletion (`RestServer.sendResponse`). */
function contentOf(body: string): unknown {
  return body.trim() === '' ? {} : (JSON.parse(body) as unknown)
}

function codeIn(body: string): string | undefined {
  return errorIn(body)?.code
}

function saidNo(status: number, body: string): string {
  const { code, details } = errorIn(body) ?? {}
  return `http ${status}${code ? ` ${code}` : ''}${details ? `: ${details}` : ''}`
}

function errorIn(body: string): { code?: string; details?: string } | undefined {
  try {
    return (JSON.parse(body) as { error?: { code?: string; details?: string } } | null)?.error
  } catch {
    return undefined
  }
}
