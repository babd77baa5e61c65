// Tries an unproven password once, while all other logins with it wait, so that a wrong one locks no account.
//
// All processes of one command share the results. A password that a place has accepted is never held back there: a node
// that is starting may reject a right one, and healing must be able to try again.
import { createHmac, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { readIfThere } from '../host/read-file.ts'
import { stateDir } from '../host/state.ts'
import type { SecretRef } from '../target.ts'
import { readSecret } from './secrets.ts'

export interface Credentials {
  /** the kind of login and its user; nodes may share one account, and one count of failures */
  account: string
  /** the node or server */
  place: string
  password: string
}

/** Dispose of it when the login is over. If it got no answer, report neither result. */
export interface PasswordTrial extends Disposable {
  /** how the password was rejected earlier; if set, it must not be sent */
  refusal?: string
  /** whether the password is yet to be proven at this place */
  isFirst: boolean
  accepted(): void
  rejected(why: string): void
}

/** pam_faillock forgets a failure after this time (fail_interval). A fleet's worker then tries again. */
const rejectionLastsMs = 900_000
/** Longer than any run. */
const resultsLastMs = 7 * 86_400_000
const turnEveryMs = 20

/** The usual words of a page that rejects a login. */
export const loginComplaint =
  /(?:log ?[io]n|sign.?in|authentication) failed|(?:invalid|incorrect|wrong) (?:user|password|credential|login)|access denied/i

/** For a login that needs no trial. */
export const noTrial: PasswordTrial = {
  isFirst: false,
  accepted: () => undefined,
  rejected: () => undefined,
  [Symbol.dispose]: () => undefined,
}

/** Starts afresh, for this process and those that it starts. */
export function forgetPasswordTrials(): void {
  process.env.HAYWIRE_TRIALS_KEY = randomUUID()
}
if (!process.env.HAYWIRE_TRIALS_KEY) forgetPasswordTrials()

/** Resolves when it is this login's turn. Until some place has accepted a password, one rejection counts for all. */
export async function passwordTrial(
  { account, place, password }: Credentials,
  signal?: AbortSignal,
): Promise<PasswordTrial> {
  const [here, anywhere] = [nameFor(account, password, place), nameFor(account, password)]
  for (; !isAccepted(here); await pause(turnEveryMs)) {
    signal?.throwIfAborted()
    const scope = isAccepted(anywhere) ? here : anywhere
    const release = await lock(scope)
    if (!release) continue
    const refusal = refusalOf(scope)
    if (refusal === undefined && !isAccepted(scope))
      return {
        isFirst: true,
        accepted: () => [here, anywhere].forEach(name => save(`${name}.accepted`, '')),
        rejected: why => save(`${scope}.rejected`, `${Date.now()} ${why}`),
        [Symbol.dispose]: release,
      }
    release()
    if (refusal !== undefined) return { ...noTrial, refusal }
  }
  return noTrial
}

/** The trial of a product's administrator. Its API may refuse a login that its GUI accepts, so each has its own. */
export async function productTrial(
  { twin }: { twin?: boolean },
  { at, place, username, password }: { at: 'GUI' | 'API'; place: string; username: string; password: SecretRef },
  signal?: AbortSignal,
): Promise<PasswordTrial> {
  // A twin's password is generated, and may be rejected only while the twin starts.
  return twin ? noTrial : passwordTrial({ account: `${at} ${username}`, place, password: readSecret(password) }, signal)
}

/** The key is never stored, so a name does not help to guess the password. */
function nameFor(...parts: string[]): string {
  return createHmac('sha256', process.env.HAYWIRE_TRIALS_KEY ?? '')
    .update(JSON.stringify(parts))
    .digest('hex')
}

/** Undefined if it is taken. The kernel frees an abstract socket even if its process is killed. */
async function lock(name: string): Promise<(() => void) | undefined> {
  const server = createServer(socket => socket.destroy()).unref()
  try {
    await once(server.listen(`\0haywire-${name}`), 'listening')
    return () => void server.close()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return undefined
    throw error
  }
}

const results = new Map<string, string>()
const folder = (): string => join(stateDir(), 'logins')
const saved = (name: string): string | undefined => results.get(name) ?? readIfThere(join(folder(), name))

function isAccepted(name: string): boolean {
  return saved(`${name}.accepted`) !== undefined
}

function refusalOf(name: string): string | undefined {
  const [, at, why] = /^(\d+) (.*)/s.exec(saved(`${name}.rejected`) ?? '') ?? []
  return Date.now() - Number(at) < rejectionLastsMs ? why : undefined
}

function save(name: string, text: string): void {
  results.set(name, text)
  try {
    mkdirSync(folder(), { recursive: true, mode: 0o700 })
    writeFileSync(join(folder(), name), text)
    if (results.size > 1) return
    for (const path of readdirSync(folder()).map(other => join(folder(), other)))
      if (Date.now() - statSync(path).mtimeMs > resultsLastMs) rmSync(path)
  } catch {
    // A full disk must not prevent a login. Each process then has its own trial.
  }
}
