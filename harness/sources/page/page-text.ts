// What a source's output says about a displayed page.
import type { Display } from '../../access/browser/display/display.ts'
import { maskedTextOf, offeredOn, styledTextOf, textOf, uncheckedOn } from '../../access/browser/display/text.ts'
import { loginWords } from '../../text/word-lists.ts'
import type { Output } from '../output.ts'

export function outputOf(display: Display): Output {
  const text = textOf(display)
  const passwords = display.controls.filter(({ part }) => part.role === 'password')
  return {
    text,
    masked: maskedTextOf(display),
    styled: styledTextOf(display),
    unchecked: uncheckedOn(display),
    controls: offeredOn(display),
    ...(passwords.length === 1 && loginWords.test(text) && { loginPage: text }),
  }
}
