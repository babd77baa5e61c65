// Finds the versions that an HTML page declares in its `meta` tags. The rest of its code says nothing about its state.
import { Parser } from 'htmlparser2'

/** Such as `8-202212` or `WordPress 6.1`. */
export function hasVersion(text: string): boolean {
  return /\d[.-]\d/.test(text)
}

/** One line for each tag, with its name and content. Settings such as `initial-scale=1.0` are left out. */
export function metaVersionsIn(html: string): string {
  const lines: string[] = []
  new Parser({
    onopentag(tag, { name, content = '' }) {
      if (tag === 'meta' && name && hasVersion(content) && !content.includes('=')) lines.push(`${name} ${content}`)
    },
  }).end(html)
  return lines.join('\n')
}
