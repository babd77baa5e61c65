// Finds the passwords that are also names. Masking them would break printed paths and undo commands.
import { homedir } from 'node:os'
import { passwordsWrittenIn, textsIn } from '../../harness/access/secrets.ts'
import type { Target } from '../../harness/target/target.ts'
import { isDistinctive } from '../../harness/text/secrets-in-text.ts'
import { redactor } from '../../reports/redact.ts'

/** Tells whether a password is also a name in the target, or a part of a path. */
export function namesIn(target: Target): (secret: string) => boolean {
  const texts = textsIn(target).map(redactor(passwordsWrittenIn(target)))
  const needed = [...texts, 'haywire password', homedir(), process.cwd(), ...process.argv]
  return secret => {
    const occurs = new RegExp(secretPattern(secret))
    // In a command, only a plain word may be a name.
    return needed.some(text => occurs.test(text) && !(isDistinctive(secret) && /\s/.test(text)))
  }
}

/** Anything shorter is also a part of ordinary words and numbers. */
const shortestInWords = 6

/** A short secret counts only as a word of its own, which may follow an option or an escape: `-pabc`, `\nabc`. */
export function secretPattern(secret: string): string {
  const text = RegExp.escape(secret)
  return secret.length < shortestInWords
    ? String.raw`(?:(?<![a-zA-Z\d])|(?<=\\[nrt]|%[\dA-F]{2}|\s-[a-zA-Z]|\[[\d;]{0,20}m))${text}(?![a-zA-Z\d])`
    : text
}
