// Ends a GUI's session through the page's own logout control, if there is no doubt which that is.
import type { Page } from 'playwright-core'
import { bareConfirmation, logoutWords, otherSessions } from '../../text/word-lists.ts'
import type { PageReader } from './page-reader.ts'

/** The time for one logout. A server that is down must not delay the end of a run. */
export const logoutLimitMs = 8000

/** False if the page has no logout control, or several that differ. It may be in a closed menu. */
export async function logOut(page: Page, reader: PageReader, signal: AbortSignal): Promise<boolean> {
  const frames = page.frames().filter(frame => frame.url() !== '')
  const lists = await Promise.all(frames.map(frame => frame.evaluateHandle(logoutControls, logoutWords.source)))
  const counts = await Promise.all(lists.map(list => list.evaluate(({ length }) => length)))
  const list = lists[counts.indexOf(1)]
  if (!list || counts.filter(count => count > 0).length > 1) return false
  await reader.confirming(
    question => (logoutWords.test(question) && !otherSessions.test(question)) || bareConfirmation.test(question),
    // The click may replace the page before it is acknowledged.
    () => reader.awaitingAnswers(() => list.evaluate(([control]) => control?.click()).catch(() => undefined), signal),
  )
  return true
}

/** Runs in the browser. A control in a row of data ends something else, such as another user's session. */
function logoutControls(words: string): HTMLElement[] {
  const whole = new RegExp(`^[^\\p{L}\\p{N}]*(?:${words})[^\\p{L}\\p{N}]*$`, 'iu')
  const isInData = (element: Element): boolean => {
    const item = element.closest('tr, [role=row], li')
    if (!item || whole.test(item.textContent.trim() || 'logout')) return false
    if (item.closest('header, nav, [id*=header i], [id*=logout i], [role=banner], [role=menu]')) return false
    // An old GUI lays out its header as a row at the very top.
    const isFirst = document.body.innerText.trim().startsWith((item as HTMLElement).innerText.trim())
    return item.localName === 'li' || !isFirst
  }
  const named = [...document.querySelectorAll<HTMLElement>('body :not(form)')].filter(element => {
    const own = element.matches('[type=submit], [type=button]') ? element.getAttribute('value') : undefined
    const text = element.textContent.trim() || own || element.ariaLabel || element.title || element.getAttribute('alt')
    if (!whole.test(text ?? '') || !(element instanceof HTMLElement)) return false
    const isControl = element.matches('a, button, input, [onclick], [role=menuitem], [role=button]')
    return (isControl || getComputedStyle(element).cursor === 'pointer') && !isInData(element)
  })
  const innermost = named.filter(element => !named.some(other => other !== element && element.contains(other)))
  const addressOf = (element: Element): unknown =>
    element.closest('a[href]:not([href^="#"], [href^=javascript])')?.getAttribute('href') ?? element
  return [...new Map(innermost.map(element => [addressOf(element), element])).values()]
}
