// Reads a file on the test host that may be missing or unreadable.
import { readFileSync } from 'node:fs'

export function readIfThere(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return undefined
  }
}
