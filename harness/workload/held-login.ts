// A login that stays idle from before the first fault until the cluster is healthy again, and is then used.
import { messageOf } from '../text/error-text.ts'
import type { Held } from './held.ts'

/** Logs in to a product as its clients do, with one session at a time. */
export interface Login {
  /** `lastsMs`: how long the product says that the session is valid */
  open(signal: AbortSignal): Promise<{ lastsMs?: number }>
  /** One request with the session. Rejects if there is no answer. */
  use(signal: AbortSignal): Promise<LoginState>
  close?(): Promise<void>
}

export interface LoginState {
  /** `ended`: the product asks for a new login. `broken`: it neither serves the request nor asks for one. */
  state: 'works' | 'ended' | 'broken'
  /** the product's answer, for the report */
  observed: string
}

export const loginChecks = { worksOrEnds: 'login-works-or-ends', survives: 'login-survives' } as const
/** Its name in a history. */
export const loginName = 'login'

export function heldLogin(login: Login): Held {
  return {
    name: loginName,
    checks: Object.values(loginChecks),
    async take(signal) {
      const opened = await login.open(signal)
      const { state, observed } = await login.use(signal)
      if (state !== 'works') throw new Error(`a new login did not work before any fault: ${observed}`)
      return opened
    },
    async revisit(signal): Promise<LoginState> {
      const old = await login.use(signal)
      if (old.state !== 'ended') return old
      // An expired session must not keep its user from logging in again.
      try {
        await login.open(signal)
        return old
      } catch (error) {
        signal.throwIfAborted()
        return { state: 'broken', observed: `${old.observed}, and a new login failed: ${messageOf(error)}` }
      }
    },
    release: async () => login.close?.(),
  }
}
