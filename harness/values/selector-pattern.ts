// The regular expressions inside a JSONPath or a metric's selector, read so that none silently matches nothing.
import { withPosixClasses } from '../text/pattern-dialects.ts'

/** A dot matches a line break too. Throws on an escape that JavaScript does not know, such as `\A`. */
export function selectorPattern(written: string, extent: 'whole' | 'part'): RegExp {
  // The flag `u` refuses a needless backslash, as in `\:`.
  const source = withPosixClasses(written).replaceAll(
    /\\([^\p{L}\d])/gu,
    (_, sign: string) => `\\u{${sign.codePointAt(0)?.toString(16)}}`,
  )
  return new RegExp(extent === 'whole' ? `^(?:${source})$` : source, 'su')
}
