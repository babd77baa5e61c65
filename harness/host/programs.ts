// Finds programs on the test host, including those in /usr/sbin and /sbin, which a user's PATH often omits.
import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'

export function findProgram(name: string): string | undefined {
  return searchPath()
    .split(delimiter)
    .map(folder => join(folder, name))
    .find(isProgram)
}

/** The extended PATH, for programs that start other programs. */
export function searchPath(): string {
  return [process.env.PATH ?? '', '/usr/sbin', '/sbin'].filter(part => part !== '').join(delimiter)
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}
