// Keeps one SSH connection per node and user, with its host key verified. It opens on demand, and reopens if it broke.
import { connect, type Socket } from 'node:net'
import ssh2, {
  type AnyAuthMethod,
  type AuthHandlerMiddleware,
  type Client,
  type ClientChannel,
  type KexAlgorithm,
  type ServerHostKeyAlgorithm,
} from 'ssh2'
import { AccessError } from '../../access.ts'
import type { SshAccess } from '../../target/target.ts'
import { openSshLogin } from './openssh/sessions.ts'
import type { Turn } from '../password-trial.ts'
import { unexpected } from '../questions.ts'
import { readSecret } from '../secrets.ts'
import { adviceOnName, nextWayOf, notReady, tooManyKeys, waysIn, whyRefused, withPasswordTrial } from './login.ts'
import { terminal, type AnsweringLogin, type Login, type Opened } from './session.ts'
import type { Channel } from '../transport.ts'

/** The timeouts for the TCP handshake, and then for the SSH handshake with login. */
const connectLimitMs = 5000
const loginLimitMs = 10_000
/** Four missed keepalives, one every 2 s, detect a peer that hangs after 8 to 10 s. */
const keepAlive = { keepaliveInterval: 2000, keepaliveCountMax: 4 }
/** It comes last, because verifying a server's own group takes seconds, and ssh2 rejects those that OpenSSH ships. */
const groupExchange: KexAlgorithm = 'diffie-hellman-group-exchange-sha256'
const kex = { remove: groupExchange, append: groupExchange, prepend: [] }

export class SshConnection {
  readonly name: string
  readonly #node: string
  readonly #to: AnsweringLogin
  #client: Promise<Login> | undefined
  /** the number of channels that are open or opening */
  #inUse = 0
  /** an overflow connection, for when this one reaches MaxSessions in sshd_config */
  #further: SshConnection | undefined
  /** aborts a connection attempt in progress */
  #closed = new AbortController()

  constructor(name: string, to: AnsweringLogin) {
    this.name = `${to.user}@${name}`
    this.#node = name
    this.#to = to
  }

  /** For a password login: sudo's prompt (passprompt in sudoers(5)) and the password to answer it with. */
  get sudo(): { question: string; text: string } | undefined {
    const { user, password } = this.#to
    return password && { question: `[sudo] password for ${user}:`, text: readSecret(password) }
  }

  /** Opens a channel that runs `command`, or the login shell if it is undefined. Rejects if the signal aborts. */
  async channel(
    command: string | undefined,
    { pty = false, signal }: { pty?: boolean; signal: AbortSignal },
  ): Promise<Channel> {
    const kept = this.#client
    const opened = await this.#open(kept ?? this.#connect(), command, pty, signal)
    if ('channel' in opened) return opened.channel
    if ('reason' in opened.error && this.#inUse > 0) {
      this.#further ??= new SshConnection(this.#node, this.#to)
      return this.#further.channel(command, { pty, signal })
    }
    // The connection broke while idle, or carries only one session. No command has started, so it is safe to retry.
    const isSpent = opened.nobodyThere || 'reason' in opened.error
    if (!kept || !isSpent) throw this.#noChannel(command, opened.error)
    this.#forget(kept)
    void kept.then(client => client.close())
    const again = await this.#open(this.#client ?? this.#connect(), command, pty, signal)
    if ('channel' in again) return again.channel
    throw this.#noChannel(command, again.error)
  }

  /** Closes the connection, so that running commands fail as `broken`. The next channel reconnects. */
  close(): void {
    const client = this.#client
    this.#client = undefined
    this.#closed.abort(new AccessError('broken', `${this.name}: the connection was closed`))
    this.#closed = new AbortController()
    void client?.then(
      open => open.close(),
      () => undefined,
    )
    this.#further?.close()
  }

  async #open(
    connection: Promise<Login>,
    command: string | undefined,
    pty: boolean,
    signal: AbortSignal,
  ): Promise<Opened> {
    const client = await unlessAborted(connection, signal)
    this.#inUse += 1
    const opening = client.start(command, pty).then(opened => {
      const over = (): void => {
        this.#inUse -= 1
      }
      if ('channel' in opened) opened.channel.once('close', over)
      else over()
      return opened
    })
    return unlessAborted(opening, signal, late => {
      if ('channel' in late) late.channel.close()
    })
  }

  #noChannel(command: string | undefined, cause: Error): AccessError {
    const what = command === undefined ? 'the console' : JSON.stringify(short(command))
    return new AccessError('broken', `${this.name}: ${what} could not be started: ${cause.message}`, { cause })
  }

  #connect(): Promise<Login> {
    const { signal } = this.#closed
    const logIn = this.#to.openSsh ? openSshLogin : builtInLogin
    const dialling = withPasswordTrial(this.#to, turn => logIn(this.name, this.#to, signal, turn), signal)
    this.#client = dialling
    dialling.then(
      client => client.closed.then(() => this.#forget(dialling)),
      () => this.#forget(dialling),
    )
    return dialling
  }

  #forget(client: Promise<Login>): void {
    if (this.#client === client) this.#client = undefined
  }
}

export function short(command: string): string {
  const [first = ''] = command.trim().split('\n')
  return first.length < command.trim().length || first.length > 80 ? `${first.slice(0, 80)}…` : first
}

async function builtInLogin(name: string, to: AnsweringLogin, closed: AbortSignal, turn?: Turn): Promise<Login> {
  const client = await dial(name, to, closed, turn)
  return {
    start: (command, pty) => exec(client, command, pty),
    close: () => client.destroy(),
    closed: new Promise(resolve => {
      client.once('close', resolve)
    }),
  }
}

async function dial(name: string, to: AnsweringLogin, closed: AbortSignal, turn?: Turn): Promise<Client> {
  const [type = '', key = ''] = to.hostKey?.split(/\s+/) ?? []
  // Each command that is starting has its own listeners.
  const client = new ssh2.Client().setMaxListeners(0)
  const asks = (question: string): void => {
    client.emit('error', unexpected(`${name}: the login`, question))
  }
  // Read the secrets before connecting, so that an unusable one gives its own error.
  const nextWay = nextWayOf(waysIn(name, to, asks))
  const socket = await tcp(name, to, closed)
  let shown: string | undefined
  /** the authentication methods that the node offered */
  let taken: string[] = []
  let banner = ''
  client.on('banner', text => (banner += text))
  return new Promise((resolve, reject) => {
    const stop = () => failed(closed.reason as Error)
    closed.addEventListener('abort', stop, { once: true })
    client.once('ready', () => {
      closed.removeEventListener('abort', stop)
      client.off('error', failed)
      // Later failures reach each channel through its `close` event.
      client.on('error', () => undefined)
      resolve(client)
    })
    client.once('error', failed)
    client.once('change password', asks)
    client.once('close', () =>
      reject(new AccessError('unreachable', `${name}: ${to.host}:${to.port} closed the connection before the login`)),
    )
    client.connect({
      sock: socket,
      username: to.user,
      authHandler: ((methods: string[] | null, partly: boolean | null, next: (way: AnyAuthMethod | false) => void) => {
        taken = methods ?? taken
        const way = nextWay(methods, partly)
        if (turn && way && ['password', 'keyboard-interactive'].includes(way.type))
          turn()
            .then(() => next(way))
            .catch(failed)
        else next(way)
      }) as AuthHandlerMiddleware,
      algorithms: { kex, serverHostKey: hostKeyAlgorithms(type) },
      hostVerifier: (offered: Buffer) => {
        shown = offered.toString('base64')
        return shown === key
      },
      readyTimeout: loginLimitMs,
      ...keepAlive,
    })

    function failed(cause: Error & { level?: string }): void {
      closed.removeEventListener('abort', stop)
      client.on('error', () => undefined)
      client.destroy()
      reject(cause instanceof AccessError ? cause : loginError(cause))
    }
  })

  function loginError(cause: Error & { level?: string }): AccessError {
    const where = `${name} (${to.host}:${to.port})`
    if (shown !== undefined && shown !== key) {
      return new AccessError(
        'changed-host-key',
        `${where} has a different host key than the target file:\n` +
          `  expected ${type} ${key}\n  shown    ${type} ${shown}`,
        { cause },
      )
    }
    if (/no matching host key/i.test(cause.message))
      return new AccessError('changed-host-key', `${where} has no host key of the expected type ${type}`, {
        cause,
      })
    if (notReady.test(banner)) return new AccessError('unreachable', `${where} is starting or shutting down`, { cause })
    if (cause.level === 'client-authentication')
      return new AccessError('refused-login', `${where} refuses the login: ${whyRefused(to, taken)}`, { cause })
    if (to.agent && /too many authentication failures/i.test(cause.message))
      return new AccessError('refused-login', `${where} refuses the login: ${tooManyKeys}`, { cause })
    if (cause.level === 'agent')
      return new AccessError('missing', `${where}: the SSH agent at ${process.env.SSH_AUTH_SOCK}: ${cause.message}`, {
        cause,
      })
    if (cause.level === 'client-timeout')
      return new AccessError(
        'timeout',
        `${where} accepts connections, but the SSH login did not finish within ${loginLimitMs} ms`,
        { cause },
      )
    return new AccessError('unreachable', `${where}: ${cause.message}`, { cause })
  }
}

function hostKeyAlgorithms(type: string): ServerHostKeyAlgorithm[] {
  return type === 'ssh-rsa' ? ['rsa-sha2-512', 'rsa-sha2-256', 'ssh-rsa'] : [type as ServerHostKeyAlgorithm]
}

function tcp(name: string, { host, port }: SshAccess, closed: AbortSignal): Promise<Socket> {
  closed.throwIfAborted()
  return new Promise((resolve, reject) => {
    // Without noDelay, each command on a persistent shell waits 40 ms for a delayed ACK.
    const socket = connect({ host, port, noDelay: true, keepAlive: true, keepAliveInitialDelay: 2000 })
    const limit = setTimeout(() => failed(new Error(`no answer within ${connectLimitMs} ms`)), connectLimitMs)
    const stop = () => failed(closed.reason as Error)
    closed.addEventListener('abort', stop, { once: true })
    socket.once('error', failed)
    socket.once('connect', () => {
      clearTimeout(limit)
      closed.removeEventListener('abort', stop)
      socket.off('error', failed)
      resolve(socket)
    })

    function failed(cause: Error): void {
      clearTimeout(limit)
      closed.removeEventListener('abort', stop)
      socket.destroy()
      if (closed.aborted) return reject(cause)
      reject(
        new AccessError(
          'unreachable',
          `${name} cannot be reached at ${host}:${port}: ${cause.message}${adviceOnName(cause, host)}`,
          { cause },
        ),
      )
    }
  })
}

function exec(client: Client, command: string | undefined, pty: boolean): Promise<Opened> {
  return new Promise(resolve => {
    let cause: (Error & { code?: string }) | undefined
    const failed = (error: Error) => {
      cause = error
    }
    const lost = () =>
      settle({
        error: cause ?? new Error('the connection was closed'),
        nobodyThere: cause?.code === 'ECONNRESET' || cause?.code === 'EPIPE',
      })
    const settle = (opened: Opened) => {
      client.off('error', failed)
      client.off('close', lost)
      resolve(opened)
    }
    client.on('error', failed)
    client.on('close', lost)
    // If the connection broke, `close` fires first, so an error here is a refusal.
    const opened = (error: Error | undefined, channel: ClientChannel) =>
      settle(error ? { error, nobodyThere: false } : { channel })
    try {
      if (command === undefined) client.shell(terminal, opened)
      else if (pty) client.exec(command, { pty: terminal }, opened)
      else client.exec(command, opened)
    } catch (error) {
      // ssh2 throws at once when the socket has already gone.
      settle({ error: error as Error, nobodyThere: true })
    }
  })
}

/** Rejects when `signal` aborts. A value that arrives afterwards is passed to `late`, so that it can be closed. */
function unlessAborted<T>(
  promise: Promise<T>,
  signal: AbortSignal,
  late: (value: T) => void = () => undefined,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = () => {
      reject(signal.reason as Error)
      promise.then(late, () => undefined)
    }
    if (signal.aborted) return stop()
    signal.addEventListener('abort', stop, { once: true })
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', stop))
  })
}
