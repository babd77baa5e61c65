// The first release's client of SSM's web interface, which logs in with single HTTP requests and no browser.
import { createSecureContext } from 'node:tls'
import { exchangeHttp, longTimeouts, type HttpPlace, type HttpTimeouts } from '../access/http/exchange.ts'
import { readSecret } from '../access/secrets.ts'
import { portOf, type SsmTarget } from '../systems/ssm/target.ts'
import type { WebAnswer, WebRequest } from '../systems/ssm/access/web.ts'

export interface Session {
  cookie: string
  csrf: string
}

export class Visitor {
  readonly place: HttpPlace
  readonly #gui: SsmTarget['gui']
  #session: Promise<Session> | undefined

  constructor({ vip, gui }: Pick<SsmTarget, 'vip' | 'gui'>) {
    this.#gui = gui
    this.place = {
      host: vip,
      port: portOf({ gui }),
      secureContext: createSecureContext({ ca: gui.ca && readSecret(gui.ca) }),
    }
  }

  loggedIn(timeouts: HttpTimeouts, signal?: AbortSignal): Promise<Session> {
    if (!this.#session) {
      const session = this.logIn(timeouts, signal)
      this.#session = session
      session.catch(() => {
        if (this.#session === session) this.forget()
      })
    }
    return this.#session
  }

  forget(): void {
    this.#session = undefined
  }

  async logIn(timeouts: HttpTimeouts, signal: AbortSignal | undefined): Promise<Session> {
    const { username, password } = this.#gui
    const { cookie } = await this.ask(
      { method: 'POST', path: '/login', form: { username, password: readSecret(password) } },
      [303],
      timeouts,
      signal,
    )
    if (cookie === undefined) throw new Error('the product gave no session')
    const { body } = await this.ask({ method: 'GET', path: '/accounts/new', cookie }, [200], timeouts, signal)
    const csrf = /name="csrf" value="([^"]*)"/.exec(body)?.[1]
    if (csrf === undefined) throw new Error('the form for a new account carries no token')
    return { cookie, csrf }
  }

  async logOut({ cookie, csrf }: Session, signal: AbortSignal): Promise<void> {
    await this.ask({ method: 'POST', path: '/logout', cookie, form: { csrf } }, [303], longTimeouts, signal)
  }

  async ask(
    wanted: Pick<WebRequest, 'method' | 'path' | 'form'> & { cookie?: string },
    statuses: number[],
    timeouts: HttpTimeouts,
    signal: AbortSignal | undefined,
  ): Promise<WebAnswer & { cookie: string | undefined }> {
    const { method, path, form, cookie } = wanted
    const headers = {
      ...(cookie === undefined ? {} : { cookie }),
      ...(form && { 'content-type': 'application/x-www-form-urlencoded' }),
    }
    const request = { method, path, headers, ...(form && { body: new URLSearchParams(form).toString() }) }
    const outcome = await exchangeHttp(this.place, request, timeouts, signal)
    signal?.throwIfAborted()
    if ('error' in outcome) throw new Error(`${wanted.path}: ${outcome.error}`)
    if (!statuses.includes(outcome.answer.status)) throw new Error(`${wanted.path}: http ${outcome.answer.status}`)
    const { status, headers: answered, body } = outcome.answer
    const server = answered['x-ssm-server']
    return {
      status,
      server: typeof server === 'string' ? server : undefined,
      location: answered.location,
      cookie: answered['set-cookie']?.[0]?.split(';')[0],
      body,
    }
  }
}
