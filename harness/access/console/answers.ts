// Chooses what to type at a question. One answer confirms one question.
import type { CommandOptions } from '../../access.ts'
import type { Answers } from '../../target/keys/source.ts'
import { asksForNewPassword } from '../../text/word-lists.ts'
import { asks } from '../questions.ts'
import { readSecret } from '../secrets.ts'
import type { Transport } from '../transport.ts'

export type Answer = NonNullable<CommandOptions['answers']>[number]

const sudoRsQuestion = '[sudo: authenticate] Password:'

export function answersIn({ answer, answers = [] }: CommandOptions): Answer[] {
  return answer ? [answer, ...answers] : answers
}

/** Reads the secrets that they refer to. */
export function answersFrom(written: Answers = {}): Answer[] {
  return Object.entries(written).map(([question, text]) =>
    typeof text === 'string' ? { question, text } : { question, text: readSecret(text.secret), isSecret: true },
  )
}

/** The answers that an SSH login may use. A console's password is not the login's, so secrets are left out. */
export function loginAnswersFrom(written: Answers = {}): Answer[] {
  return answersFrom(Object.fromEntries(Object.entries(written).filter(([, text]) => typeof text === 'string')))
}

/** The answers that fit, the most specific first. A password fits "New password:" only if it says so. */
export function answersTo(line: string, answers: readonly Answer[]): Answer[] {
  const isNew = (text: string): boolean => asksForNewPassword.test(text)
  return answers
    .filter(
      ({ question, isSecret }) => asks(line, question) && !(isSecret && /\bnew pass/i.test(line) && !isNew(question)),
    )
    .sort((a, b) => b.question.length - a.question.length)
}

/**
 * The keys of an answer. If a question takes one key, an Enter after it would confirm the next question. So if that is
 * `inDoubt`, the console must first show that it reads a line.
 */
export function keysOf(answer: Answer, question: string, singleKey?: boolean): { keys: string; inDoubt?: true } {
  const { text, isSecret } = answer
  const isShort =
    text.length === 1 || (/^(?:yes|no)$/i.test(text) && /\by ?(?:[/|]|or) ?n\b|\[confirm\]/i.test(question))
  if (!isShort || singleKey === false || (isSecret && !singleKey)) return { keys: `${text}\r` }
  const keys = text.charAt(0)
  return singleKey || /\[confirm\]$|\bany key\b/i.test(question) ? { keys } : { keys, inDoubt: true }
}

/** Adds the login's password, for a command that runs sudo. */
export function withSudo(answers: Answer[], { sudo }: Transport): Answer[] {
  if (!sudo) return answers
  return [...answers, ...[sudo.question, sudoRsQuestion].map(question => ({ ...sudo, question, isSecret: true }))]
}
