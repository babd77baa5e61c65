// Finds what is wrong with the layout of the page that a browser shows.

/** Runs in the page. Only the elements that match `mayBeCut` may hide a part of their text without a scroll bar. */
export function layoutDefects(mayBeCut: string): string[] {
  const defects = new Set<string>()
  const { scrollWidth, clientWidth } = document.documentElement
  if (scrollWidth > clientWidth) defects.add('the page scrolls sideways')

  type Box = Record<'left' | 'right' | 'top' | 'bottom', number>
  const common = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  })
  const area = ({ left, right, top, bottom }: Box): number => Math.max(0, right - left) * Math.max(0, bottom - top)

  /** The visible part of a line of text, and the opaque floating panel that it is in, which hides what is below. */
  function place(line: DOMRect, parent: Element, text: string): { box: Box; panel: Element | undefined } {
    // The box of a line is higher than its letters.
    const inset = line.height / 5
    let box = { left: line.left + 1, right: line.right - 1, top: line.top + inset, bottom: line.bottom - inset }
    let panel: Element | undefined
    for (let outer: Element | null = parent; outer; outer = outer.parentElement) {
      const { overflow, position, backgroundColor } = getComputedStyle(outer)
      if (position === 'sticky' && backgroundColor.startsWith('rgb(')) panel = outer
      if (overflow === 'visible') continue
      const shown = common(box, outer.getBoundingClientRect())
      if (overflow === 'hidden' && area(shown) < area(box) && !outer.matches(mayBeCut)) defects.add(`cut: ${text}`)
      box = shown
    }
    return { box, panel }
  }

  const seen: (ReturnType<typeof place> & { text: string })[] = []
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const text = node.textContent?.trim().slice(0, 40)
    const parent = node.parentElement
    if (!text || !parent?.checkVisibility({ contentVisibilityAuto: true })) continue
    range.selectNode(node)
    const lines = [...range.getClientRects()].map(line => ({ ...place(line, parent, text), text }))
    for (const { box, panel } of lines) {
      const below = seen.find(other => other.panel === panel && area(common(box, other.box)) > 1)
      if (below) defects.add(`overlap: ${text} / ${below.text}`)
    }
    seen.push(...lines.filter(({ box }) => area(box) > 0))
  }
  return [...defects]
}

/** Runs in the page. Whether the element is inside the window, with nothing on top of it. */
export function isInFullView(element: Element): boolean {
  const { left, right, top, bottom } = element.getBoundingClientRect()
  return [left + 5, right - 5].every(x =>
    [top + 5, bottom - 5].every(y => element.contains(document.elementFromPoint(x, y))),
  )
}
