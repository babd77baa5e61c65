// Runs commands in SSM's console over SSH and returns their output.
import { AccessError, type Access } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import { readHaStatus } from '../facts/ha-status.ts'
import type { HaStatus } from '../parse/ha-status.ts'
import { answered } from '../../../access/unanswered.ts'

/** A command that takes longer counts as hung. An unreachable peer slows ha_status down but never blocks it. */
const commandLimitMs = 30_000

/** Longer, because a teardown stops the cluster and a deployment copies a database. */
const changeLimitMs = 360_000

export interface Entered {
  command: string
  answer?: { question: string; text: string }
}

export class SsmConsole {
  readonly #access: Access

  constructor(access: Access) {
    this.#access = access
  }

  /** Returns `ha_status` parsed and as printed. A field that Haywire does not understand throws when it is used. */
  haStatus(
    node: NodeLike,
    signal: AbortSignal,
    timeoutMs: number = commandLimitMs,
  ): Promise<{ status: HaStatus; transcript: string }> {
    return readHaStatus({ access: this.#access, node: nameOf(node), signal }, async () => {
      const { stdout, stderr } = await this.#access.console(nameOf(node)).run('ha_status', { signal, timeoutMs })
      return answered(`ha_status on ${nameOf(node)}`, stdout + stderr)
    })
  }

  /** Runs a command that changes the server, answers its prompt, and returns the output. */
  async enter(node: NodeLike, { command, answer }: Entered, signal: AbortSignal): Promise<string> {
    const { stdout, stderr } = await this.#access
      .console(nameOf(node))
      .run(command, { ...(answer === undefined ? {} : { answer }), signal, timeoutMs: changeLimitMs })
    return stdout + stderr
  }

  /** Runs a command and interrupts it with `cutOff`. Rejects if the command finishes first. */
  async enterCutOff<T>(node: NodeLike, entered: Entered, cutOff: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const ended = this.enter(node, entered, signal).then(
      transcript => ({ transcript }),
      (error: unknown) => ({ error }),
    )
    const done = await cutOff()
    const end = await ended
    if ('transcript' in end)
      throw new Error(
        `${entered.command} on ${nameOf(node)} finished before it could be interrupted; its last line was ` +
          `${JSON.stringify(end.transcript.trimEnd().split('\n').at(-1))}: nothing was interrupted`,
      )
    if (!(end.error instanceof AccessError) || end.error.kind !== 'broken') throw end.error
    return done
  }

  /** The console's tab completions for this text. */
  completions(node: NodeLike, text: string, signal: AbortSignal): Promise<string[]> {
    return this.#access.completions(nameOf(node), text, { entry: 'onprem-console', signal })
  }
}
