// Prompts at a terminal, with default answers and hidden passwords.
import { createInterface } from 'node:readline/promises'
import { Writable, type Readable } from 'node:stream'
import { ExitError, exitCodes } from '../../exit.ts'

export interface Asker extends Disposable {
  /** Enter accepts the default. Without a default, an answer is required. */
  ask(question: string, usual?: string): Promise<string>
  /** The answer is not echoed. */
  secret(question: string): Promise<string>
  confirm(question: string): Promise<boolean>
}

/** Ctrl-C, and the end of the input, throw ExitError 130. */
export function askAt(input: Readable, output: NodeJS.WritableStream): Asker {
  let hidden = false
  const shown = new Writable({
    write(text: Buffer, _encoding, done) {
      if (!hidden) output.write(text)
      done()
    },
  })
  const over = new AbortController()
  const terminal = createInterface({ input, output: shown, terminal: true })
  terminal.once('SIGINT', () => over.abort())
  terminal.once('close', () => over.abort())

  async function typed(question: string): Promise<string> {
    try {
      return (await terminal.question(question, { signal: over.signal })).trim()
    } catch (cause) {
      throw new ExitError(exitCodes.interrupted, 'cancelled; no file was written', { cause })
    }
  }

  return {
    async ask(question, usual) {
      for (;;) {
        const answer = await typed(`${question}${usual ? ` [${usual}]` : ''}: `)
        if (answer !== '' || usual !== undefined) return answer || (usual ?? '')
      }
    },
    async secret(question) {
      output.write(`${question} (not shown, not stored): `)
      hidden = true
      try {
        return await typed('')
      } finally {
        hidden = false
        output.write('\n')
      }
    },
    async confirm(question) {
      for (;;) {
        const answer = await typed(`${question} (yes/no): `)
        if (/^(?:y|yes|n|no)$/i.test(answer)) return /^y/i.test(answer)
      }
    },
    [Symbol.dispose]: () => terminal.close(),
  }
}
