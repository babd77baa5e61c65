// The text of a page as it is displayed, which its phrases alone do not give.
import type { Page } from 'playwright-core'
import type { Phrase } from '../../access/browser/phrases.ts'
import { wordsOf } from '../../access/browser/secrets-on-page.ts'
import { Seen } from '../../access/browser/page-query.ts'
import { loginWords } from '../empty-proof.ts'
import type { Output } from '../output.ts'

export async function displayedOn(
  page: Page,
  seen: Seen,
): Promise<Pick<Output, 'text' | 'masked' | 'styled' | 'loginPage'>> {
  // This fails for a frame that reloads itself at this moment. One without a URL has not loaded, and would hang.
  const frames = page.frames().filter(frame => frame.url() !== '')
  const layouts = (await Promise.all(frames.map(frame => frame.evaluate(layoutOf).catch(() => [])))).flat()
  const joined = new Seen(withoutSeams(seen.phrases, layouts.map(({ flow }) => flow).join(' ')))
  const text = textOf(
    joined,
    layouts.flatMap(({ blocks }) => blocks),
  )
  const capitals = new Set(layouts.flatMap(layout => layout.capitals))
  const masked = wordsOf(seen)
  return {
    text,
    // A secret is recognized by its label, which must stay a phrase of its own.
    masked: masked.includes('…') ? masked : wordsOf(joined),
    styled: [...capitals].reduce((rest, words) => rest.replaceAll(words, () => words.toUpperCase()), text),
    ...(layouts.some(({ passwords }) => passwords === 1) && loginWords.test(text) && { loginPage: text }),
  }
}

/** A phrase has no line breaks, so one that is a preformatted block, such as JSON, gets them back from `blocks`. */
export function textOf(seen: Seen, blocks: string[] = []): string {
  const withBreaks = new Map(blocks.map(block => [block.replaceAll(/\s+/g, ' ').trim(), block.trim()]))
  return seen
    .lines()
    .map(line => line.flatMap(({ text }) => withBreaks.get(text) || text || []).join(' '))
    .join('\n')
}

/** Joins the phrases that only markup separates: `<b>db-2</b>: OFFLINE`. */
function withoutSeams(phrases: readonly Phrase[], flow: string): Phrase[] {
  const joined: Phrase[] = []
  for (const phrase of phrases) {
    const last = joined.at(-1)
    const isShownWith = (gap: string): boolean => flow.includes(`${last?.text}${gap}${phrase.text}`)
    if (last?.text && phrase.text && isShownWith('') && !isShownWith(' ')) last.text += phrase.text
    else joined.push({ ...phrase })
  }
  return joined
}

/** Runs in the browser. `flow` is all visible text, with a space wherever there is a gap. */
function layoutOf(): { flow: string; capitals: string[]; blocks: string[]; passwords: number } {
  const walker = document.createTreeWalker(document, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  const capitals: string[] = []
  let flow = ''
  let last: { box: DOMRect | undefined; cell: Element | null } | undefined
  while (walker.nextNode()) {
    const { parentElement: parent, data } = walker.currentNode as Text
    range.selectNode(walker.currentNode)
    const boxes = Array.from(range.getClientRects())
    const [box] = boxes
    if (!box || !parent) continue
    const cell = parent.closest('td, th')
    const touches =
      last?.box && last.cell === cell && Math.abs(box.left - last.box.right) < 1 && box.top < last.box.bottom
    flow += touches ? data : ` ${data}`
    last = { box: boxes.at(-1), cell }
    if (getComputedStyle(parent).textTransform === 'uppercase') capitals.push(data.trim())
  }
  const visible = Array.from(document.querySelectorAll<HTMLElement>('pre, input[type=password]')).filter(one =>
    one.checkVisibility(),
  )
  const blocks = visible.filter(({ tagName }) => tagName === 'PRE').map(({ innerText }) => innerText)
  return { flow: flow.replaceAll(/\s+/g, ' '), capitals, blocks, passwords: visible.length - blocks.length }
}
