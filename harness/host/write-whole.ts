// Writes a user's file completely or not at all, so that a full disk leaves neither an empty nor a truncated one.
import { existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'

/** An existing file keeps its mode, and a link to it stays a link. */
export function writeWhole(path: string, text: string): void {
  const file = existsSync(path) ? realpathSync(path) : path
  const draft = `${file}.${process.pid}.new`
  try {
    writeFileSync(draft, text, { mode: statSync(file, { throwIfNoEntry: false })?.mode })
    renameSync(draft, file)
  } finally {
    rmSync(draft, { force: true })
  }
}
