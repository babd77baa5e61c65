// Collects an answer on the console, one line at a time: the result, the name, a note and a photo.
import { existsSync, readFileSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import type { Answer, Question } from '../../harness/person.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import {
  choicesFor,
  mostPhotoBytes,
  photoTooLarge,
  readName,
  readNote,
  readOutcome,
  readPhoto,
} from '../../reports/answer.ts'

/** Yields each prompt, and takes the line that was typed for it. */
export type Form<T> = Generator<{ label: string; problem?: string }, T, string>

/** `usualName` is the name in the previous answer. */
export function* answerForm(question: Question, usualName: string | undefined): Form<Answer> {
  const choices = Object.keys(choicesFor(question)).join(' / ')
  const outcome = yield* field(`Type ${choices}`, typed => readOutcome(typed, question))
  const by = yield* field(`Your name${usualName ? ` [${usualName}]` : ''}`, typed => readName(typed || usualName))
  const note = yield* field('Note (optional)', readNote)
  const photo = yield* field('Photo file (optional)', typed => (typed === '' ? undefined : photoAt(pathIn(typed))))
  return { outcome, by, note, via: 'terminal', photo }
}

function* field<T>(label: string, read: (typed: string) => T): Form<T> {
  let problem: string | undefined
  for (;;) {
    const typed = yield { label, problem }
    try {
      return read(typed.trim())
    } catch (error) {
      problem = messageOf(error)
    }
  }
}

/** A terminal quotes or escapes the path of a file that is dragged into it. */
function pathIn(typed: string): string {
  if (existsSync(typed)) return typed
  const bare = /^["'“‘](.*)["'”’]$/.exec(typed)?.[1] ?? typed.replaceAll(/\\(.)/g, '$1')
  return resolve(bare.replace(/^~(?=\/)/, homedir))
}

function photoAt(path: string): Answer['photo'] {
  const found = statSync(path, { throwIfNoEntry: false })
  if (!found?.isFile()) throw new Error(`there is no file ${path}`)
  if (found.size > mostPhotoBytes) throw new Error(photoTooLarge)
  return readPhoto(readFileSync(path))
}
