// Keeps the secrets of every target that a command has read out of all that it prints.
import { homedir } from 'node:os'
import { isDistinctive, passwordsIn } from '../../harness/text/secrets-in-text.ts'
import { allSecretsOf, textsIn } from '../../harness/access/secrets.ts'
import type { Target } from '../../harness/target/target.ts'
import { redactJson, redactor } from '../../reports/redact.ts'

/** Anything shorter is a part of ordinary words and numbers. */
const shortestSecret = 6

const hidden = new Set<string>()
let redact = redactor([])

/** A password that is also a name stays, because people and scripts need the printed paths and undo commands. */
export function hideSecretsOf(target: Target): void {
  const texts = textsIn(target)
  const written = texts.flatMap(passwordsIn)
  const needed = [...texts.map(redactor(written)), 'haywire password', homedir(), process.cwd(), ...process.argv]
  // In a command, only a plain word may be a name.
  const isName = (secret: string): boolean =>
    needed.some(text => text.includes(secret) && !(isDistinctive(secret) && /\s/.test(text)))
  for (const secret of allSecretsOf(target)) if (secret.length >= shortestSecret && !isName(secret)) hidden.add(secret)
  redact = redactor([...hidden])
}

/** From now on, the stream redacts each text that is written to it. */
export function redactWrites(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream) as (...given: unknown[]) => boolean
  stream.write = (text: unknown, ...rest: unknown[]): boolean =>
    write(typeof text === 'string' ? withoutHidden(text) : text, ...rest)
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
