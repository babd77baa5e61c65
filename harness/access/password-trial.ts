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
import { AccessError } from '../access.ts'
import { readIfThere } from '../host/read-file.ts'
import { stateDir } from '../host/state.ts'
import type { SecretRef } from '../target/target.ts'
import { readSecret } from './secrets.ts'
import { isReplaying, tapedFact } from '../tape.ts'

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
  /** The place has answered without judging the password. If another one accepts it, logins here take no turns. */
  undecided(): void
  /** The answer may be a rejection. This place does not get the password again until another one has accepted it. */
  doubted(why: string): void
}

/** pam_faillock forgets a failure after this time (fail_interval). A fleet's worker then tries again. */
const rejectionLastsMs = 900_000
/** A node that is starting may reject what another has accepted. It gets a second try; pam_faillock locks at three. */
const secondTryAfterMs = 10_000
/** Longer than any run. */
const resultsLastMs = 7 * 86_400_000
const turnEveryMs = 20

/** For a login that needs no trial. */
export const noTrial: PasswordTrial = {
  isFirst: false,
  accepted: () => undefined,
  rejected: () => undefined,
  undecided: () => undefined,
  doubted: () => undefined,
  [Symbol.dispose]: () => undefined,
}

/** Starts afresh, for this process and those that it starts. */
export function forgetPasswordTrials(): void {
  process.env.HAYWIRE_TRIALS_KEY = randomUUID()
}
if (!process.env.HAYWIRE_TRIALS_KEY) forgetPasswordTrials()

/** For the end of a command, when none of its processes logs in any more. */
export function deletePasswordTrials(): void {
  try {
    rmSync(folder(), { recursive: true, force: true })
  } catch {
    // They expire by themselves.
  }
}

/** Resolves when it is this login's turn. Until some place has accepted a password, one rejection counts for all. */
export async function passwordTrial(credentials: Credentials, signal?: AbortSignal): Promise<PasswordTrial> {
  const trial = isReplaying() ? { ...noTrial, isFirst: true } : await turnFor(credentials, signal)
  const question = { at: credentials.place, ask: `why the password of ${credentials.account} is held back` }
  const refusal = tapedFact(question, () => trial.refusal)
  return refusal === undefined ? trial : { ...noTrial, refusal }
}

async function turnFor(credentials: Credentials, signal?: AbortSignal): Promise<PasswordTrial> {
  const { here, anywhere } = namesOf(credentials)
  for (; !isAccepted(here); await pause(turnEveryMs)) {
    signal?.throwIfAborted()
    const scope = isAccepted(anywhere) ? here : anywhere
    const isFirstTry = (): boolean => scope === here && recent(`${here}.rejected-once`) === undefined
    const takesTurns = !isFirstTry() || saved(`${here}.undecided`) === undefined
    const release = takesTurns ? await lock(scope) : noTrial[Symbol.dispose]
    if (!release) continue
    const refusal = refusalOf(credentials)
    const rejection = `${scope}.${isFirstTry() ? 'rejected-once' : 'rejected'}`
    if (refusal === undefined && !isAccepted(scope))
      return {
        isFirst: true,
        accepted: () => [here, anywhere].forEach(name => save(`${name}.accepted`, '')),
        rejected: why => save(rejection, `${Date.now()} ${why}`),
        undecided: () => save(`${here}.undecided`, ''),
        doubted: why =>
          scope === here ? save(`${here}.undecided`, '') : save(`${here}.doubted`, `${Date.now()} ${why}`),
        [Symbol.dispose]: release,
      }
    release()
    if (refusal !== undefined) return { ...noTrial, refusal }
  }
  return noTrial
}

/** Resolves when the password may be sent, and rejects if it may not. */
export type Turn = () => Promise<void>

/**
 * `logIn` awaits its turn just before it sends the password, so a place that is down keeps no other waiting. Only a
 * `refused-login` after that is a rejection.
 */
export async function withTrial<T>(
  credentials: Credentials,
  logIn: (turn: Turn) => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  requireNo(refusalOf(credentials))
  let waiting: Promise<PasswordTrial> | undefined
  let trial = noTrial
  try {
    const login = await logIn(async () => {
      trial = await (waiting ??= passwordTrial(credentials, signal))
      requireNo(trial.refusal)
    })
    trial.accepted()
    return login
  } catch (error) {
    if (error instanceof AccessError && error.kind === 'refused-login') trial.rejected(error.message)
    throw error
  } finally {
    // The login may have failed before its turn came.
    void waiting?.then(
      held => held[Symbol.dispose](),
      () => undefined,
    )
  }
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

function requireNo(refusal: string | undefined): void {
  if (refusal !== undefined) throw new AccessError('refused-login', refusal)
}

function namesOf({ account, place, password }: Credentials): { here: string; anywhere: string } {
  return { here: nameFor(account, password, place), anywhere: nameFor(account, password) }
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
const allFolders = (): string => join(stateDir(), 'logins')
const folder = (): string => join(allFolders(), nameFor('this command'))
const saved = (name: string): string | undefined => results.get(name) ?? readIfThere(join(folder(), name))

function isAccepted(name: string): boolean {
  return saved(`${name}.accepted`) !== undefined
}

function refusalOf(credentials: Credentials): string | undefined {
  const { here, anywhere } = namesOf(credentials)
  if (isAccepted(here)) return undefined
  return isAccepted(anywhere)
    ? (recent(`${here}.rejected`) ?? recent(`${here}.rejected-once`, secondTryAfterMs))
    : (recent(`${anywhere}.rejected`) ?? recent(`${here}.doubted`))
}

function recent(name: string, withinMs: number = rejectionLastsMs): string | undefined {
  const [, at, why] = /^(\d+) (.*)/s.exec(saved(name) ?? '') ?? []
  return Date.now() - Number(at) < withinMs ? why : undefined
}

function save(name: string, text: string): void {
  if (results.get(name) === text) return
  results.set(name, text)
  try {
    mkdirSync(folder(), { recursive: true, mode: 0o700 })
    writeFileSync(join(folder(), name), text)
    if (results.size > 1) return
    for (const path of readdirSync(allFolders()).map(other => join(allFolders(), other)))
      if (Date.now() - statSync(path).mtimeMs > resultsLastMs) rmSync(path, { recursive: true })
  } catch {
    // A full disk must not prevent a login. Each process then has its own trial.
  }
}
