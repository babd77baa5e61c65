// Older histories have no `drops` or `tookMs` in their fault events. This reads them from the text that they stored,
// which can no longer change.
import type { Dropped } from '../../history/history.ts'

export function droppedInOldHistory(fault: string, stored = ''): Dropped | undefined {
  if (fault === 'close-ports') return { direction: 'both', ports: stored.match(/\b(?:tcp|udp) \d+/g) ?? [] }
  if (fault !== 'isolate') return undefined
  return { direction: stored.includes(', incoming only') ? 'in' : stored.includes(', outgoing only') ? 'out' : 'both' }
}

export function healMsInOldHistory(stored = ''): number {
  const [, amount = 0, unit] = /\bafter (\d+(?:\.\d+)?) (ms|s)$/.exec(stored) ?? []
  return Number(amount) * (unit === 's' ? 1000 : 1)
}
