// Gives faults access to a peer's web UI. A fault is injected, proven and healed in separate calls, possibly in
// different processes, so each process keeps one browser open while it needs it.
import { KeptBrowser } from '../../../access/browser/browser.ts'
import type { FaultContext } from '../../../fault.ts'
import { PeerPages } from '../access/pages.ts'
import type { ExpresswayTarget } from '../target.ts'

/** A slow heal on a busy host is still a heal, so pages get longer timeouts. */
const timeoutFactor = 5
/** How long the browser stays open after its last use, in ms. The process cannot exit before then. */
const keptForMs = 5000

interface Kept {
  browser: KeptBrowser
  /** keyed by target name and node name */
  pages: Map<string, PeerPages>
  users: number
  closing?: NodeJS.Timeout
}

let kept: Kept | undefined

export async function withPages<T>(
  node: string,
  { access }: Pick<FaultContext, 'access'>,
  work: (pages: PeerPages) => Promise<T>,
): Promise<T> {
  const own: Kept = (kept ??= { browser: new KeptBrowser(), pages: new Map(), users: 0 })
  clearTimeout(own.closing)
  const target = access.target as ExpresswayTarget
  const key = `${target.name} ${node}`
  const pages = own.pages.get(key) ?? new PeerPages(target, node, own.browser, timeoutFactor, { access })
  own.pages.set(key, pages)
  own.users += 1
  try {
    return await work(pages)
  } finally {
    own.users -= 1
    if (own.users === 0) own.closing = setTimeout(() => void close(own), keptForMs)
  }
}

async function close(own: Kept): Promise<void> {
  if (kept === own) kept = undefined
  for (const pages of own.pages.values()) await pages.close()
  await own.browser.close()
}
