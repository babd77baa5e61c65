// Recognizes the prompts of pagers, and knows the key that shows the rest.
import { anyKeyPager, dashedPager, plainPager } from '../../text/word-lists.ts'
import type { Shown } from './screen.ts'

export interface Pager {
  key: string
  /** the page without the pager's own text */
  page: Shown
  /** no output starts like this prompt, so there is no need to wait for more */
  isCertain: boolean
}

/** less(1) starts with this on a dumb terminal. */
const warning = 'WARNING: terminal is not fully functional'

/** `own` is a text of the target file. In an action, "Press any key" may be a confirmation. */
export function pagerIn({ lines, last }: Shown, own: string | undefined, isAction: boolean): Pager | undefined {
  const line = last.trim()
  const page = { lines, last: '' }
  if (lines.at(-1)?.trim() === warning && /press RETURN/i.test(line))
    return { key: '\r', page: { lines: lines.slice(0, -1), last: '' }, isCertain: false }
  if (/^(?:lines \S+ |\S+ )?\(END\)$/.test(line)) return { key: 'q', page, isCertain: false }
  const at = last.trimEnd().search(dashedPager)
  if (at >= 0) return { key: ' ', page: { lines, last: last.slice(0, at) }, isCertain: at === 0 && /-->?$/.test(line) }
  const isPager =
    plainPager.test(line) || (own !== undefined && line.includes(own)) || (!isAction && anyKeyPager.test(line))
  return isPager ? { key: ' ', page, isCertain: false } : undefined
}
