// The person who attends a run, and answers questions or does tasks that no command can.
import type { Attestation, Outcome } from './history/history.ts'

export interface Question {
  text: string
  /** What the person should see, if the text does not say it. */
  expected?: string | undefined
  /** It is something to do, not something to confirm. A task cannot fail the cluster. */
  task?: boolean | undefined
}

export interface Answer extends Attestation {
  /** for a task, `pass` means done and `unknown` means that it cannot be done */
  outcome: Outcome
  photo?: { type: 'png' | 'jpeg'; base64: string }
}

/** Rejects with `NotAttested` if nobody answers. */
export type Ask = (question: Question, signal: AbortSignal) => Promise<Answer>

/** Nobody answered, or the person could not tell or could not do the task. It says nothing about the cluster. */
export class NotAttested extends Error {
  override name = 'NotAttested'
}

/** A process runs one scenario at a time. Faults and drivers, which are built from data, find it here. */
let attendant: ((task: Question, signal: AbortSignal) => Promise<Attestation>) | undefined

/** Sends all tasks to `ask` until the result is disposed. */
export function attend(ask: NonNullable<typeof attendant>): Disposable {
  attendant = ask
  return { [Symbol.dispose]: () => (attendant = undefined) }
}

/** False in an unattended run, in the guardian and in `haywire heal`. */
export function isAttended(): boolean {
  return attendant !== undefined
}

/** Rejects with `NotAttested` unless a person reports the task as done. The timeouts behind `signal` stop meanwhile. */
export async function askToDo(text: string, signal: AbortSignal): Promise<Attestation> {
  if (!attendant) throw new NotAttested(`a person has to do this: ${text}`)
  return attendant({ text, task: true }, signal)
}
