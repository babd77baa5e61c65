// Writes a value into a line for a console.
import type { Slot } from '../../text/variables.ts'
import { NotSent } from './not-sent.ts'

/** Such a command line has no quoting that Haywire knows, so a value must need none. */
export function asWords(value: string, slot: Slot): string {
  if (/^[\p{L}\p{N} _.,:/@+=-]*$/u.test(value)) return value
  throw new NotSent(slot, 'has line breaks or special characters, and such a value is not typed into a console')
}
