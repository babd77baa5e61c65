// Runs a client command again and again. One that names HAYWIRE_DONE may stay running, and take the next request.
import { randomUUID } from 'node:crypto'
import { quote } from '../../access.ts'
import { usualCharacters, type CommandExit, type CommandLimits } from '../../host/commands.ts'
import { relayOf } from '../../kubernetes/clients/relay.ts'
import { aborted, limited } from '../../time/deadline.ts'
import { runAsClient, runsInClientPod, variablesFor, type ClientSettings } from './client-command.ts'
import { memoOf, takeMemo } from './client-memo.ts'
import { ClientSession } from './client-session.ts'

export interface Request extends Pick<CommandLimits, 'limitMs' | 'signal'> {
  /** for a command that has to be started */
  env: Record<string, string>
  /** the same for one that is running */
  line?: string
}

interface Waiting {
  session: ClientSession
  /** the variables that it was started with */
  startedWith: string
  timer: NodeJS.Timeout
}

/** Each may hold a connection, and many requests end at once after an outage. */
const mostWaiting = 2
const waitsMs = 3000
/** For the rest of its error output. */
const exitMs = 1000
const exitedEarly = 'it exited 0 without `$HAYWIRE_DONE`; after a success, it must wait for the next request'

export function staysRunning(command: string): boolean {
  return /\bHAYWIRE_DONE\b/.test(command)
}

export class RepeatedClient {
  readonly #client: ClientSettings
  readonly #command: string
  #waiting: Waiting[] = []
  #isClosed = false

  constructor(client: ClientSettings, command: string) {
    this.#client = client
    this.#command = command
  }

  /** A request never waits for another one: it gets a copy of the command for itself. */
  async run(request: Request): Promise<CommandExit> {
    if (!staysRunning(this.#command)) return runAsClient(this.#client, this.#command, request)
    const began = performance.now()
    const ended = await this.#ask(request)
    const { kubernetes, nodes = [] } = this.#client
    const isSpoiled =
      runsInClientPod(this.#client) &&
      (await relayOf({ kubernetes, nodes }).hasSpoiled(began, ended.cutShort === undefined))
    return isSpoiled ? { ...ended, relayFailed: true } : ended
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all(this.#waiting.map(one => this.#remove(one).end()))
  }

  async #ask({ env, line = '', limitMs, signal }: Request): Promise<CommandExit> {
    using limit = limited(limitMs, signal)
    const startedWith = JSON.stringify([
      variablesFor(this.#client),
      env.HAYWIRE_ADDRESS,
      memoOf(this.#client.onThisHost),
    ])
    const running = this.#take(startedWith)
    running?.send(line)
    const session = running ?? new ClientSession(this.#client, reportingExit(this.#command), { ...env, ...marks })
    const cut = aborted(limit.signal).catch((): Answer => ({ cutShort: limit.expired ? 'timeout' : 'it was aborted' }))
    const { stdout = '', code, isDone, cutShort } = await Promise.race([this.#answerOf(session), cut])
    if (isDone) {
      this.#keep(session, startedWith)
      return { code: 0, stdout, printed: `${stdout}\n${session.takeErrors()}`.trim() }
    }
    const late = setTimeout(() => void session.end(), cutShort === undefined ? exitMs : 0)
    const ended = await session.ended
    clearTimeout(late)
    const printed = `${stdout}\n${ended.printed}`.trim()
    // It may have been about to exit when the request was sent, so its exit code says nothing about that one.
    if (code === 0 && running) return { code: null, stdout, printed, cutShort: exitedEarly }
    if (code !== undefined) return { code, stdout, printed }
    if (cutShort !== undefined) return { code: null, stdout, printed, cutShort }
    return { ...ended, code: null, stdout, printed, cutShort: ended.cutShort ?? 'it was killed' }
  }

  async #answerOf(session: ClientSession): Promise<Answer> {
    let stdout = ''
    while (stdout.length <= usualCharacters) {
      const line = await session.nextLine()
      if (line === undefined) return { stdout }
      const [before = '', code] = line.split(marks.HAYWIRE_EXITED)
      if (code !== undefined) return { stdout: stdout + before, code: Number(code) }
      if (line.endsWith(marks.HAYWIRE_DONE))
        return { stdout: stdout + line.slice(0, -marks.HAYWIRE_DONE.length), isDone: true }
      if (!takeMemo(this.#client.onThisHost, line)) stdout += `${line}\n`
    }
    return { cutShort: `it printed more than ${usualCharacters / 1024} KiB` }
  }

  /** One that has not learnt of a new primary or address would send its requests to the old one first. */
  #take(startedWith: string): ClientSession | undefined {
    for (const one of this.#waiting)
      if (!one.session.isReady || one.startedWith !== startedWith) void this.#remove(one).end()
    const latest = this.#waiting.at(-1)
    return latest && this.#remove(latest)
  }

  #keep(session: ClientSession, startedWith: string): void {
    if (this.#isClosed) return void session.end()
    const waiting: Waiting = {
      session,
      startedWith,
      timer: setTimeout(() => void this.#remove(waiting).end(), waitsMs),
    }
    this.#waiting = [...this.#waiting, waiting]
    for (const oldest of this.#waiting.slice(0, -mostWaiting)) void this.#remove(oldest).end()
  }

  #remove(waiting: Waiting): ClientSession {
    clearTimeout(waiting.timer)
    this.#waiting = this.#waiting.filter(one => one !== waiting)
    return waiting.session
  }
}

interface Answer extends Partial<Pick<CommandExit, 'stdout' | 'cutShort'>> {
  code?: number
  isDone?: true
}

/** Random, so that no output can be mistaken for them. */
const marks = { HAYWIRE_DONE: randomUUID(), HAYWIRE_EXITED: randomUUID() }

/** What it has left in the background could keep its output open. Each client command has its own process group. */
function reportingExit(command: string): string {
  return `sh -c ${quote(command)}; echo "$HAYWIRE_EXITED $?"; kill -KILL 0`
}
