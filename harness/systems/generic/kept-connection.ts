// Writes records through `clientCommands.writeEach`, a command that stays connected between them.
import { addressOf, dataNodesOf } from '../../target/target.ts'
import { gistOf } from '../../text/gist.ts'
import { aborted, limited } from '../../time/deadline.ts'
import type { CreateAnswer, KeptConnection } from '../../workload/workload.ts'
import type { ClientSettings } from './client-command.ts'
import { ClientSession } from './client-session.ts'

/** For a command's first record, and for all on the first connection, which is then ready for a second fault. */
const quickAnswerMs = 20_000
/** Longer than a usual failover, because a primary that wakes up after one may still acknowledge the write. */
export const lateAnswerMs = 60_000

/** One for each node with data, so that a fault hits one even if every node accepts writes. */
export function keptConnectionsOf(target: ClientSettings): KeptConnection[] {
  const { writeEach } = target.onThisHost
  if (writeEach === undefined) return []
  return dataNodesOf(target.nodes ?? []).map(
    (node, index) =>
      new CommandConnection(
        () => new ClientSession(target, writeEach, { HAYWIRE_ADDRESS: addressOf(node) }),
        index === 0 ? quickAnswerMs : lateAnswerMs,
      ),
  )
}

class CommandConnection implements KeptConnection {
  readonly #start: () => ClientSession
  readonly #answerMs: number
  #session: ClientSession | undefined

  constructor(start: () => ClientSession, answerMs: number) {
    this.#start = start
    this.#answerMs = answerMs
  }

  async create(name: string, content = 'Haywire'): Promise<CreateAnswer> {
    using limit = limited(this.#session ? this.#answerMs : quickAnswerMs)
    const session = (this.#session ??= this.#start())
    session.send(`${name} ${content}`)
    const answer = await Promise.race([nextAnswer(session), aborted(limit.signal).catch(() => 'timeout')])
    if (answer === name) return { phase: 'ok' }
    this.#session = undefined
    const complaint = gistOf((await session.end()).printed)
    return { phase: 'info', error: complaint === '' ? gistOf(answer) : `${gistOf(answer)}: ${complaint}` }
  }

  async close(): Promise<void> {
    await this.#session?.end()
  }
}

async function nextAnswer(session: ClientSession): Promise<string> {
  for (;;) {
    const line = (await session.nextLine()) ?? 'the command ended'
    if (line.trim() !== '') return line.trim()
  }
}
