// Validates a person's answer, which comes from the console or from the dashboard.
import { imageMeta } from 'image-meta'
import type { Outcome } from '../harness/history/history.ts'
import type { Answer, Question } from '../harness/person.ts'
import { oneLine } from './redact.ts'

export const mostPhotoBytes = 10_000_000
export const photoTooLarge = `a photo can have at most ${mostPhotoBytes / 1e6} MB`
const longest = { name: 80, note: 1000 }

/** The message tells the person what to correct. */
export class AnswerRefused extends Error {
  override name = 'AnswerRefused'
}

/** The words that answer this question, each with its outcome. */
export function choicesFor({ task }: Question): Record<string, Outcome> {
  return task ? { done: 'pass', 'cannot do': 'unknown' } : { pass: 'pass', fail: 'fail', 'cannot tell': 'unknown' }
}

/** Only a whole word counts, so that no single key passes a step. */
export function readOutcome(typed: unknown, question: Question): Outcome {
  const choices = choicesFor(question)
  const word = textIn(typed).toLowerCase()
  const found = Object.entries(choices).find(([choice]) => choice === word || choice.startsWith(`${word} `))
  if (!found) throw new AnswerRefused(`the answer must be one of: ${Object.keys(choices).join(', ')}`)
  return found[1]
}

export function readName(typed: unknown): string {
  const name = shortText(typed, 'name')
  if (name === '') throw new AnswerRefused('enter your name')
  return name
}

export function readNote(typed: unknown): string | undefined {
  return shortText(typed, 'note') || undefined
}

/** The type is read from the content, whatever the file is called. */
export function readPhoto(content: Buffer): Answer['photo'] {
  if (content.length > mostPhotoBytes) throw new AnswerRefused(photoTooLarge)
  const type = pictureTypeOf(content)
  if (type !== 'png' && type !== 'jpg')
    throw new AnswerRefused(`a photo must be a PNG or JPEG file${type ? `, not ${type.toUpperCase()}` : ''}`)
  return { type: type === 'jpg' ? 'jpeg' : type, base64: content.toString('base64') }
}

/** Reads the JSON that the dashboard posts. It must be meant for the question that is open now. */
export function readPostedAnswer(posted: unknown, open: (Question & { pause: string }) | undefined): Answer {
  const { pause, choice, by, note, photo } = (posted ?? {}) as Record<string, unknown>
  if (!open || open.pause !== pause) throw new AnswerRefused('this question is no longer open')
  return {
    outcome: readOutcome(choice, open),
    by: readName(by),
    note: readNote(note),
    via: 'board',
    ...(typeof photo === 'string' && { photo: readPhoto(Buffer.from(photo, 'base64')) }),
  }
}

function shortText(typed: unknown, what: keyof typeof longest): string {
  const text = textIn(typed)
  if (text.length > longest[what]) throw new AnswerRefused(`a ${what} can have at most ${longest[what]} characters`)
  return text
}

function textIn(typed: unknown): string {
  return typeof typed === 'string' ? oneLine(typed) : ''
}

function pictureTypeOf(content: Buffer): string | undefined {
  try {
    return imageMeta(content).type
  } catch {
    return undefined
  }
}
