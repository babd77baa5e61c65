// The pages of a peer for faults that an administrator makes there. A fault is done, proven and healed in several calls,
// perhaps by several processes: each keeps one browser for as long as it needs it.
import { KeptBrowser } from '../../../access/browser.ts'
import type { FaultContext } from '../../../fault.ts'
import { PeerPages } from '../pages.ts'
import type { ExpresswayTarget } from '../target.ts'

/** What is healed late, beside other programs on this machine, is healed all the same. */
const timeoutFactor = 5
/** After the last use, in ms. Until then the process does not end. */
const keptForMs = 5000

interface Kept {
  browser: KeptBrowser
  /** by the target's name and the node's */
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
  const pages = own.pages.get(key) ?? new PeerPages(target, node, own.browser, timeoutFactor)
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
