// The consoles of the built-in products as shells. They show no exit codes, so `code` is null.
import { AccessError, type Shell } from '../../access.ts'
import type { Transport } from '../transport.ts'
import { withSudo } from './answers.ts'
import { Dialogue } from './dialogue.ts'

/** A console that the command `entry` opens. Each command has its own session, because one may run for minutes. */
export function promptShell(connection: Transport, console: { entry: string; prompt: string }): Shell {
  return shellOf(connection, async (command, options = {}) => {
    using dialogue = new Dialogue(connection, { ...console, learnsPrompt: true })
    return await dialogue.run(command, { ...options, answers: withSudo(options.answers ?? [], connection) })
  })
}

/** The completions that a readline-style console offers after `text`, in the order shown. */
export async function completionsAtPrompt(
  connection: Transport,
  { text, ...console }: { entry: string; prompt: string; text: string },
  signal: AbortSignal,
): Promise<string[]> {
  using dialogue = new Dialogue(connection, { ...console, learnsPrompt: true })
  return await dialogue.complete(text, { signal })
}

/** A console without a prompt. `ends` matches the last line of every answer, which stays in the output. */
export function terminalShell(connection: Transport, ends: RegExp): Shell {
  const dialogue = new Dialogue(connection, { prompt: '', answersEnd: ends })
  return shellOf(connection, (command, options) => dialogue.run(command, options))
}

function shellOf({ name }: Transport, run: Shell['run']): Shell {
  const why = `${name}: the console does not support long-running commands`
  return { run, stream: () => Promise.reject(new AccessError('missing', why)) }
}
