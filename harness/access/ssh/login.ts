// Chooses the SSH authentication methods for a login, and explains a refusal.
import { existsSync } from 'node:fs'
import type { AnyAuthMethod, Prompt } from 'ssh2'
import { AccessError } from '../../access.ts'
import type { SshAccess } from '../../target/target.ts'
import { otherThanPassword } from '../../text/word-lists.ts'
import { answersTo } from '../console/answers.ts'
import type { AnsweringLogin } from './session.ts'
import { privateKeyOf } from './private-key.ts'
import { fileOf, readSecret } from '../secrets.ts'
import { withTrial, type Turn } from '../password-trial.ts'

/**
 * The authentication methods in the order to try them. Throws an AccessError of kind `missing` for an unusable secret.
 * If the node asks for anything but the password or `answers`, `unexpected` is called and no answer is sent.
 */
export function waysIn(name: string, to: AnsweringLogin, unexpected: (asked: string) => void): AnyAuthMethod[] {
  const username = to.user
  const ways: AnyAuthMethod[] = [{ type: 'none', username }]
  const password = to.password === undefined ? undefined : readSecret(to.password)
  const key = privateKeyOf(name, to)
  if (key) ways.push({ type: 'publickey', username, key })
  if (password !== undefined) ways.push({ type: 'password', username, password })
  if (to.agent) ways.push({ type: 'agent', username, agent: agentHere(name) })
  let unused = to.answers ?? []
  let first = true
  const replyTo = ({ prompt, echo }: Prompt): string | undefined => {
    const fitting = /password[^\n?]*: *$/i.test(prompt) ? [] : answersTo(prompt, unused)
    unused = unused.filter(answer => !fitting.includes(answer))
    if (fitting[0]) return fitting[0].text
    // Assume that the first hidden prompt asks for the password, as it may be in any language.
    const isOurs = echo !== true && !otherThanPassword.test(prompt) && (first || /pass|密码/i.test(prompt))
    first = false
    return isOurs ? password : undefined
  }
  if (password !== undefined || unused.length > 0)
    ways.push({
      type: 'keyboard-interactive',
      username,
      prompt(_name, _instructions, _language, prompts, answer) {
        const replies = prompts.map(replyTo)
        const other = prompts[replies.indexOf(undefined)]
        if (other) unexpected(other.prompt.trim())
        else answer(replies.filter(reply => reply !== undefined))
      },
    })
  return ways
}

/** Takes the next method that the node offers. A password that it has rejected is not sent by another method. */
export function nextWayOf(
  ways: AnyAuthMethod[],
): (offered: string[] | null, partly: boolean | null) => AnyAuthMethod | false {
  let left = ways
  let last: AnyAuthMethod | undefined
  return (offered, partly) => {
    if (last?.type === 'password' && !partly) left = left.filter(({ type }) => type !== 'keyboard-interactive')
    last = left.find(({ type }) => offered?.includes(type === 'agent' ? 'publickey' : type) ?? true)
    left = left.filter(way => way !== last)
    return last ?? false
  }
}

/** What pam_nologin says while it rejects even the right password. */
export const notReady = /System is (?:booting up|going down)/

/** Logs in, unless the login's password has been rejected before. */
export async function withPasswordTrial<T>(
  { user, host, port, password }: SshAccess,
  logIn: (turn?: Turn) => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  if (password === undefined) return logIn()
  return withTrial({ account: `ssh ${user}`, place: `${host}:${port}`, password: readSecret(password) }, logIn, signal)
}

function agentHere(name: string): string {
  const socket = process.env.SSH_AUTH_SOCK
  if (socket) return socket
  throw new AccessError(
    'missing',
    `${name}: the target uses your SSH agent, but SSH_AUTH_SOCK is not set. Run: eval "$(ssh-agent)"; ssh-add KEY`,
  )
}

/** A login with a `hostKey` is made by the built-in client, which knows nothing of the user's `ssh`. */
const byOpenSsh = 'To log in as your own `ssh` does, remove `hostKey` or add `config: ~/.ssh/config`'

export const tooManyKeys = `the SSH agent has more keys than the node lets it try. Name the right one in \`privateKey\``

/** What to add to the error of a connection, if the host may be a name from the user's SSH configuration. */
export function adviceOnName({ syscall }: NodeJS.ErrnoException, host: string): string {
  return syscall === 'getaddrinfo' ? `. This login does not look up ${host} in ~/.ssh/config. ${byOpenSsh}` : ''
}

/** Explains a refused login. `taken` lists the authentication methods that the node offered. */
export function whyRefused({ user, privateKey, agent, password }: SshAccess, taken: readonly string[]): string {
  const takes = (...methods: string[]): boolean => taken.length === 0 || methods.some(method => taken.includes(method))
  const keys = [privateKey && 'key', agent && 'key of the SSH agent (its certificates are not used)'].filter(Boolean)
  if (keys.length === 0 && !takes('password', 'keyboard-interactive'))
    return `it takes no password, only ${taken.join(' or ')}: log in with a key`
  if (!password && !takes('publickey')) return `it takes no key, only ${taken.join(' or ')}: log in with a password`
  if (privateKey?.startsWith('file:') && existsSync(`${fileOf(privateKey)}-cert.pub`))
    return `this login does not use the certificate beside the key. ${byOpenSsh}`
  const wrong = `wrong ${[...keys, password && 'password'].filter(Boolean).join(' and ')}`
  // This is OpenSSH's default, and its refusal looks the same as for a wrong password.
  return user === 'root' && password
    ? `${wrong}, or root may not log in by password (default: PermitRootLogin prohibit-password): log in with a key`
    : wrong
}
