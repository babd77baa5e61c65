// Stands in for the browser while a saved check is replayed. It does nothing: the tape says what its pages show.
import type { Browser } from 'playwright-core'
import { NotRecorded } from '../../tape.ts'

const done = (): Promise<void> => Promise.resolve()

export function absentBrowser(): Browser {
  const browser = {
    isConnected: () => true,
    close: done,
    newContext: () => Promise.resolve(context),
  }
  const context = {
    ...deaf(),
    browser: () => browser,
    addInitScript: done,
    addCookies: done,
    cookies: () => Promise.resolve([]),
    newCDPSession: () => Promise.resolve({ send: done }),
    newPage: () => Promise.resolve(absentPage(context)),
    close: done,
  }
  return browser as unknown as Browser
}

function absentPage(context: object): object {
  return {
    ...deaf(),
    context: () => context,
    url: () => 'about:blank',
    frames: () => [],
    isClosed: () => false,
    mouse: { move: done, click: done },
    goto: () => Promise.resolve(null),
    waitForEvent: () => Promise.resolve({}),
    setExtraHTTPHeaders: done,
    requestGC: done,
    evaluate: () => Promise.reject(new NotRecorded('result of a script in a page')),
    close: done,
  }
}

/** No event ever occurs. */
function deaf(): object {
  function itself(this: object): object {
    return this
  }
  return { on: itself, once: itself, off: itself, removeAllListeners: itself }
}
