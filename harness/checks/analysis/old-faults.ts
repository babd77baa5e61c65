// Older histories have no `drops` in their fault events. This reads it from the text that they stored, which can no
// longer change.
import type { Dropped } from '../../history/history.ts'

export function droppedInOldHistory(fault: string, stored = ''): Dropped | undefined {
  if (fault === 'close-ports') return { direction: 'both', ports: stored.match(/\b(?:tcp|udp) \d+/g) ?? [] }
  if (fault !== 'isolate') return undefined
  return { direction: stored.includes(', incoming only') ? 'in' : stored.includes(', outgoing only') ? 'out' : 'both' }
}
