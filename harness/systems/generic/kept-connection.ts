// Writes records through `clientCommands.writeEach`, a command that stays connected between them.
import { createInterface } from 'node:readline'
import { PassThrough } from 'node:stream'
import { addressOf, dataNodesOf, type TargetNode } from '../../target/target.ts'
import { textOf } from '../../text/error-text.ts'
import { gistOf } from '../../text/gist.ts'
import { aborted, limited } from '../../time/deadline.ts'
import type { CreateAnswer, KeptConnection } from '../../workload/workload.ts'
import { runAsClient, type ClientSettings } from './client-command.ts'

/** For a command's first record, and for all on the first connection, which is then ready for a second fault. */
const quickAnswerMs = 20_000
/** Longer than a usual failover, because a primary that wakes up after one may still acknowledge the write. */
export const lateAnswerMs = 60_000

interface Session {
  input: PassThrough
  lines: AsyncIterator<string, undefined>
  /** Kills the command, and resolves with the gist of its error output. */
  end(): Promise<string>
}

/** One for each node with data, so that a fault hits one even if every node accepts writes. */
export function keptConnectionsOf(target: ClientSettings): KeptConnection[] {
  const { writeEach } = target.onThisHost
  if (writeEach === undefined) return []
  return dataNodesOf(target.nodes ?? []).map(
    (node, index) =>
      new CommandConnection(() => startSession(target, writeEach, node), index === 0 ? quickAnswerMs : lateAnswerMs),
  )
}

class CommandConnection implements KeptConnection {
  readonly #start: () => Session
  readonly #answerMs: number
  #session: Session | undefined

  constructor(start: () => Session, answerMs: number) {
    this.#start = start
    this.#answerMs = answerMs
  }

  async create(name: string, content = 'Haywire'): Promise<CreateAnswer> {
    using limit = limited(this.#session ? this.#answerMs : quickAnswerMs)
    const session = (this.#session ??= this.#start())
    session.input.write(`${name} ${content}\n`)
    const answer = await Promise.race([nextAnswer(session), aborted(limit.signal).catch(() => 'timeout')])
    if (answer === name) return { phase: 'ok' }
    this.#session = undefined
    const complaint = await session.end()
    return { phase: 'info', error: complaint === '' ? gistOf(answer) : `${gistOf(answer)}: ${complaint}` }
  }

  async close(): Promise<void> {
    await this.#session?.end()
  }
}

function startSession(target: ClientSettings, command: string, node: TargetNode): Session {
  const [input, output] = [new PassThrough(), new PassThrough()]
  const over = new AbortController()
  const ended = runAsClient(target, command, {
    env: { HAYWIRE_ADDRESS: addressOf(node) },
    limitMs: Infinity,
    signal: over.signal,
    pipes: { input, output },
  })
    .then(({ printed }) => gistOf(printed), textOf)
    .finally(() => output.end())
  return {
    input,
    lines: createInterface(output)[Symbol.asyncIterator](),
    end() {
      over.abort()
      return ended
    },
  }
}

async function nextAnswer({ lines }: Session): Promise<string> {
  for (;;) {
    const { value = 'the command ended' } = await lines.next()
    if (value.trim() !== '') return value.trim()
  }
}
