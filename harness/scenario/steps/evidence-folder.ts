// Saves the evidence files of one scenario, within size limits that keep a long series of runs small.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Evidence, Outcome } from '../../history/history.ts'
import { noMasks, type Masks } from '../../history/masks.ts'
import { passwordsIn } from '../../text/secrets-in-text.ts'
import { cropsOf } from './crops.ts'
import type { Note } from './notes.ts'

/** If a step takes more notes than this, only the last ones are kept. */
const mostNotes = 8
/** The size budget for a scenario's notes. Screenshots of passed steps are the first to be dropped. */
const notesBytes = 6_000_000
const passedPicturesBytes = 2_000_000

interface File {
  title: string
  content: string | Uint8Array
  contentType: string
  ending: string
}

export class EvidenceFolder {
  readonly #folder: string
  readonly #name: string
  readonly #masks: Masks
  #files = 0
  #notesBytes = 0

  constructor(folder: string, scenario: string, masks: Masks = noMasks) {
    this.#masks = masks
    this.#name = slug(scenario)
    this.#folder = join(folder, this.#name)
  }

  /** Saves one file. `called` goes into its name. */
  keep(step: number, called: string, { title, content, contentType, ending }: File): Evidence {
    mkdirSync(this.#folder, { recursive: true })
    this.#files += 1
    const unique = `${Date.now().toString(36)}-${this.#files}`
    // A step may be called by its command.
    const safe = passwordsIn(called).reduce((text, password) => text.replaceAll(password, ''), called)
    const name = `${String(step).padStart(2, '0')}-${slug(this.#masks.text(safe))}-${unique}.${ending}`
    const { text, bytes } = this.#masks
    const masked =
      typeof content === 'string' ? text(content) : contentType.startsWith('image/') ? content : bytes(content)
    writeFileSync(join(this.#folder, name), masked)
    return { title, path: join('evidence', this.#name, name), contentType }
  }

  /** Saves a step's notes. Screenshots are included if the step did not pass, or if it read only web pages. */
  async keepNotes(step: number, called: string, notes: Note[], outcome: Outcome): Promise<Evidence[]> {
    const last = notes.slice(-mostNotes)
    const isPictured = outcome !== 'pass' || last.every(({ picture }) => picture)
    // In turn, because they share one browser and each has a timeout.
    const pictures: (Uint8Array | undefined)[] = []
    for (const { picture } of isPictured ? last : []) pictures.push(await picture?.())
    return last.flatMap(({ title, text, isJudged }, index) => {
      const printed = text()
      const judgedLines = printed.split('\n').flatMap((line, at) => (isJudged?.(line) ? at + 1 : []))
      const files = [
        { title, content: printed, contentType: 'text/plain', ending: 'txt', most: notesBytes },
        {
          title,
          content: pictures[index],
          contentType: 'image/png',
          ending: 'png',
          most: outcome === 'pass' ? passedPicturesBytes : notesBytes,
        },
      ]
      return files.flatMap(({ content, most, ...file }) => {
        if (content === undefined || this.#notesBytes + Buffer.byteLength(content) > most) return []
        this.#notesBytes += Buffer.byteLength(content)
        const kept = this.keep(step, called, { ...file, content })
        if (typeof content !== 'string') return [{ ...kept, ...cropsOf(content, { text: printed, isJudged }) }]
        return [judgedLines.length > 0 ? { ...kept, judgedLines } : kept]
      })
    })
  }
}

function slug(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-|-$/g, '')
    .slice(0, 60)
}
