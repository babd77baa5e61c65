// Older histories have no `mechanism`, `drops` or `tookMs` in their fault events. This derives them from the ids and
// texts that they stored, which can no longer change.
import type { Dropped } from '../../history/history.ts'
import { storedId } from '../../history/stored-ids.ts'
import { rebootName, type Mechanism } from '../../history/vocabulary.ts'

export const mechanismByName = new Map<string, Mechanism>([
  ['kill-process', 'kill'],
  ['kill-service', 'kill-until-heal'],
  ['pause-process', 'hang'],
  ['stop-service', 'service-stop'],
  ['stop-node', 'node-stop'],
  [rebootName, 'reboot'],
  ['kernel-crash', 'crash'],
  ['disk-stall', 'disk-stall'],
  ['disk-full', 'disk-full'],
  ['impair-links', 'packet-delay'],
  ['clock-offset', 'clock-change'],
  ['clock-jump', 'clock-change'],
  ['partition-at-peers', 'blocked-by-peers'],
  [storedId('fault', 'restore-version'), 'rollback'],
  ['database-destroyed', 'data-loss'],
  ['database-damaged', 'data-loss'],
  [storedId('fault', 'save-platform-state'), 'vm-shutdown'],
  ['maintenance', 'vm-shutdown'],
])

export function droppedInOldHistory(fault: string, stored = ''): Dropped | undefined {
  if (fault === 'close-ports') return { direction: 'both', ports: stored.match(/\b(?:tcp|udp) \d+/g) ?? [] }
  if (fault !== 'isolate') return undefined
  return { direction: stored.includes(', incoming only') ? 'in' : stored.includes(', outgoing only') ? 'out' : 'both' }
}

export function healMsInOldHistory(stored = ''): number {
  const [, amount = 0, unit] = /\bafter (\d+(?:\.\d+)?) (ms|s)$/.exec(stored) ?? []
  return Number(amount) * (unit === 's' ? 1000 : 1)
}
