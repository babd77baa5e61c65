// Makes links that only a script handles pressable, on every page that Haywire opens.

/**
 * Runs in the browser, as an init script. Playwright's snapshot shows two kinds of clickable element as plain text: an
 * anchor without an address, and the only entry of a menu. This gives them a role, which keeps them apart.
 */
export function markScriptedLinks(): void {
  const hasHand = (element: Element): boolean => getComputedStyle(element).cursor === 'pointer'
  new MutationObserver(() => {
    const candidates = ':is(a:not([href], [name]), div:only-child:not(:has(*))):not([role])'
    for (const element of document.querySelectorAll<HTMLElement>(candidates)) {
      if (hasHand(element.parentElement ?? element)) continue
      if (hasHand(element)) {
        if (element.childElementCount === 0) element.role = 'link'
      } else if (element.localName === 'a') {
        // It may be a mere placeholder. With this role, a real link or button with the same text takes precedence.
        element.role = 'group'
        element.style.cursor = 'pointer'
      }
    }
  }).observe(document, { childList: true, subtree: true })
}
