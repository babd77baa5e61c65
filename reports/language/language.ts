// The languages of the dashboard and the acceptance report. Each has a catalogue of ICU templates, keyed by message id.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export const languages = ['en', 'zh', 'fr', 'it'] as const
export type Language = (typeof languages)[number]

export type Catalogue = ReadonlyMap<string, string>

/** English has no catalogue: its text is in the source. */
export function catalogueOf(language: Language): Catalogue {
  return language === 'en' ? new Map() : readTable(`${language}.json`)
}

/** Reads a JSON object of strings from this folder. */
export function readTable(file: string): Map<string, string> {
  const table = JSON.parse(readFileSync(join(import.meta.dirname, file), 'utf8')) as Record<string, string>
  return new Map(Object.entries(table))
}
