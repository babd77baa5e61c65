// Sends the web UI's login form, and tells a wrong password from a platform that is starting.
import { brisk } from '../../../access/http/exchange.ts'
import type { PageReader } from '../../../access/browser/page-reader.ts'
import { NoPage } from '../../../access/browser/tab.ts'
import { isWrongLogIn, ZstackApi } from './api.ts'
import { hostsPage, leadsTo } from './menu.ts'
import type { ZstackTarget } from '../target.ts'
import { anyOf, wordingFor } from '../labels.ts'
import { productTrial } from '../../../access/password-trial.ts'
import { fillLoginForm, type LoginAnswer } from '../../../access/browser/gui-login.ts'

/**
 * Logins are rate-limited, because each uses one of the account's 500 sessions for two hours, and a web UI may demand
 * one on every visit.
 */
const logInsAtOnce = 20
const logInEveryMs = 90_000
const logIns = { left: logInsAtOnce, since: 0 }

export async function sendLogin(reader: PageReader, target: ZstackTarget, signal: AbortSignal): Promise<LoginAnswer> {
  await requireRightPassword(target, signal)
  if (!mayLogIn())
    throw new NoPage("the web UI demands a login on every visit, which would use up the account's sessions")
  const wording = wordingFor(target)
  const labels = { username: anyOf(wording.account), password: anyOf(wording.password) }
  await fillLoginForm(reader, labels, target.managementVm, signal)
  await reader.press(anyOf(wording.logIn), signal)
  const inside = await reader.until(
    'the menu, or a login error',
    seen => (leadsTo(hostsPage(wording), seen) ? true : seen.phrases.find(({ role }) => role === 'alert')?.text),
    signal,
  )
  if (inside === true) return { verdict: 'accepted' }
  const why = `the web UI refuses the login: ${inside}`
  // A refused login uses no session.
  logIns.left += 1
  // The page may be up before the platform behind it, so ask the API whether the password is wrong.
  await using api = new ZstackApi(target)
  try {
    await api.logIn(brisk, signal)
    return { verdict: 'unexplained', why }
  } catch (error) {
    return { verdict: isWrongLogIn(error) ? 'rejected' : 'undecided', why }
  }
}

/** Only the API says whether the password is the reason for a refusal, so it gets an unproven one first. */
async function requireRightPassword(target: ZstackTarget, signal: AbortSignal): Promise<void> {
  const { managementVm } = target
  using trial = await productTrial(target, { ...managementVm, at: 'GUI', place: managementVm.ui }, signal)
  if (!trial.isFirst) return
  await using api = new ZstackApi(target)
  await api.logIn(brisk, signal).then(trial.accepted, (error: unknown) => {
    if (isWrongLogIn(error)) throw new NoPage(`the platform refuses the login: ${error.message}`)
  })
}

/** The rate limit, shared by all browser tabs of this process. */
function mayLogIn(now = performance.now()): boolean {
  const earned = Math.floor((now - logIns.since) / logInEveryMs)
  if (earned > 0) Object.assign(logIns, { left: Math.min(logInsAtOnce, logIns.left + earned), since: now })
  if (logIns.left === 0) return false
  logIns.left -= 1
  return true
}
