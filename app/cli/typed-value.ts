// Reads one option of a command line that is passed on to another process.
import { parseArgs } from 'node:util'

/** The last value of `--NAME VALUE` or `--NAME=VALUE`. */
export function typedValue(words: string[], name: string): string | undefined {
  const value = parseArgs({ args: words, options: { [name]: { type: 'string' } }, strict: false }).values[name]
  return typeof value === 'string' ? value : undefined
}
