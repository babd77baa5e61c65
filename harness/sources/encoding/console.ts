// Writes a value into a line for a console.
import type { Slot } from '../../text/variables.ts'
import { NotSent } from './not-sent.ts'

/** Such a command line has no quoting that Haywire knows, so a value must need none. */
export function asWords(value: string, slot: Slot): string {
  if (/^[\p{L}\p{N} _.,:/@+=-]*$/u.test(value)) return value
  throw new NotSent(slot, 'has line breaks or special characters, and such a value is not typed into a console')
}

/** A console may take only the first word of a name, and `nightly 2` would then delete `nightly`. */
export function asArgument(value: string, slot: Slot): string {
  if (!/\S +\S/.test(asWords(value, slot)) || !slot.isRemembered || isKeptWhole(slot)) return value
  throw new NotSent(
    slot,
    `has a space, so the console may split it. Write "${slot.placeholder}", in the console's quotes`,
  )
}

/** Whether it stands in quotes, or is a whole line, as an answer is. */
function isKeptWhole({ before, after }: Slot): boolean {
  const [left = '', right = ''] = [before.split('\n').at(-1), after.split('\n')[0]]
  const [open] = /["']/.exec(left.replaceAll(/"[^"]*"|'[^']*'|(["'].*)/g, '$1')) ?? []
  return open === undefined ? (left + right).trim() === '' : right.includes(open)
}
