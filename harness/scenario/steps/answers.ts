// Puts a person's answer into the words that reports show as observed.
import { message, nested } from '../../message.ts'
import type { Answer, Question } from '../../person.ts'

export function sayAnswer(question: Question, answer: Answer): string {
  const said = sayOutcome(question, answer)
  const { note } = answer
  return note === undefined ? said : message('reason.answer-note', '{answer}: {note}', { answer: nested(said), note })
}

function sayOutcome({ task }: Question, { outcome, by }: Answer): string {
  if (task)
    return outcome === 'pass'
      ? message('reason.answer-done', 'done by {by}', { by })
      : message('reason.answer-not-done', '{by} could not do it', { by })
  if (outcome === 'unknown') return message('reason.answer-unknown', '{by} could not tell', { by })
  return outcome === 'pass'
    ? message('reason.answer-pass', 'confirmed by {by}', { by })
    : message('reason.answer-fail', 'reported as failed by {by}', { by })
}
