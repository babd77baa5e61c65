// Keeps the secrets of every target that a command has read out of all that it prints.
import { isUtf8 } from 'node:buffer'
import { inspect } from 'node:util'
import { allSecretsOf } from '../../harness/access/secrets.ts'
import type { Target } from '../../harness/target/target.ts'
import { redactJson, redactor } from '../../reports/redact.ts'
import { namesIn, secretPattern } from './secret-names.ts'

const hidden = new Set<string>()
let redact = redactor([])

/** A password that is also a name stays, because people and scripts need the printed paths and undo commands. */
export function hideSecretsOf(target: Target): void {
  const isName = namesIn(target)
  for (const secret of allSecretsOf(target)) if (!isName(secret)) hidden.add(secret)
  redact = redactor([...hidden], secretPattern)
}

/** For a process of a run, whose output goes to a log in the run's folder. */
export function redactOutput(target: Target): void {
  hideSecretsOf(target)
  redactWrites(process.stdout)
  redactWrites(process.stderr)
  // Node would print a crash past the stream. Another listener, such as Vitest's, decides for itself how to go on.
  process.on('uncaughtException', error => {
    if (process.listenerCount('uncaughtException') > 1) return
    process.stderr.write(`${inspect(error)}\n`)
    process.exit(1)
  })
}

/** From now on, the stream redacts each text that is written to it. */
export function redactWrites(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream) as (...given: unknown[]) => boolean
  // The output of a thread arrives as bytes.
  stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean =>
    write(typeof chunk === 'string' || isUtf8(chunk) ? withoutHidden(Buffer.from(chunk).toString()) : chunk, ...rest)
}

/** For a text that leaves by another way, such as an error that a test runner prints. */
export function withoutHidden(text: string): string {
  const replaced = redact(text)
  return replaced !== text && /^[[{]\s*["{]/.test(text) ? redactJson(text, redact) : replaced
}

/** For JSON data whose texts are shortened before they are printed. The stream would not recognize half a secret. */
export function withoutHiddenIn<Data>(data: Data): Data {
  return JSON.parse(redactJson(JSON.stringify(data), redact)) as Data
}
