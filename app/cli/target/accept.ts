// Turns the differences that `haywire target check` found into `labels` and `notChecked` entries of the target file.
import { isMap, isScalar } from 'yaml'
import { uncheckedBy, type ReadingFound } from '../../scenario/readings.ts'
import { currentKey } from '../../input/renamed.ts'
import { parseSource, readLimited } from '../../input/source.ts'
import { writeWhole } from '../../../harness/host/write-whole.ts'
import type { Target } from '../../../harness/target/target.ts'
import { mergedKeysOf, targetAliases } from '../../targets/target-file.ts'

export type Accepted = Required<Pick<Target, 'words' | 'unwatched'>>

/**
 * Tries each new label before proposing it: `read` repeats the readings with the new labels. Readings that still fail
 * are proposed for `notChecked`.
 */
export async function proposalsFor(
  target: Target,
  findings: ReadingFound[],
  read: (target: Target, names: ReadonlySet<string>) => Promise<ReadingFound[]>,
): Promise<Accepted> {
  const renamed = findings.filter(({ instead }) => instead !== undefined)
  const words = Object.assign({}, ...renamed.map(({ instead }) => instead)) as Record<string, string>
  const names = new Set(renamed.map(({ reading }) => reading))
  const anew = names.size > 0 ? await read({ ...target, words: { ...target.words, ...words } }, names) : []
  const unwatched = uncheckedBy([...findings.filter(({ reading }) => !names.has(reading)), ...anew])
  // Drop the labels that did not help.
  const useless = renamed
    .filter(({ reading }) => unwatched[reading] !== undefined)
    .flatMap(({ instead = {} }) => Object.keys(instead))
  return { words: Object.fromEntries(Object.entries(words).filter(([key]) => !useless.includes(key))), unwatched }
}

/** Keeps the rest of the file, including its comments and any old key names. */
export function writeAccepted(file: string, accepted: Accepted): void {
  const { document } = parseSource(readLimited(file), file)
  const present = isMap(document.contents) ? document.contents.items.map(({ key }) => String(key)) : []
  for (const [old, entries] of Object.entries(accepted)) {
    const name = currentKey(old, [], targetAliases)
    const part = present.find(key => [old.toLowerCase(), name.toLowerCase()].includes(key.toLowerCase())) ?? name
    if (isScalar(document.get(part, true)) && Object.keys(entries).length > 0) {
      // It is `null`, so the preset's entries must stay removed.
      document.delete(part)
      const inherited = mergedKeysOf(Buffer.from(document.toString()), file)[name] ?? {}
      for (const key of Object.keys(inherited)) document.setIn([part, key], null)
    }
    for (const [key, value] of Object.entries(entries)) document.setIn([part, key], value)
  }
  writeWhole(file, document.toString({ lineWidth: 0 }))
}

/** One line for each entry that `--accept` would write. */
export function describeAccepted({ words, unwatched }: Accepted): string[] {
  return [
    ...Object.entries(words).map(([key, word]) => `labels.${key}: ${word}`),
    ...Object.entries(unwatched).map(([name, why]) => `notChecked.${name}: ${why}`),
  ]
}
