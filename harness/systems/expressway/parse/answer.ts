// Reads the live answer to one `xStatus` command, which may have other lines around its blocks.
import { Unreadable } from '../../../unreadable.ts'
import { linesOf, quoted } from '../../transcripts/transcript.ts'
import { parseXStatus, type XStatus } from './xstatus.ts'

export function hasBlocks(answer: string): boolean {
  return /^\s*\*s\s/im.test(answer)
}

/** Throws `Unreadable` if it has no block, or if another line reports a problem with `subject`. */
export function statusIn(answer: string, subject?: RegExp): XStatus {
  let isInside = false
  const lines = linesOf(answer).map(({ text }) => {
    const isEnd = /^\s*\*s\/end\s*$/i.test(text)
    const isKept = isInside || isEnd || hasBlocks(text)
    isInside = isKept && !isEnd
    if (!isKept && subject?.test(text) && /^\W*(?:error|warning)\b/i.test(text))
      throw new Unreadable(`it also says ${quoted(text.trim())}`)
    return isKept ? text : ''
  })
  return parseXStatus(lines.join('\n'))
}
