// The console's list of the changes that remain. It is never shortened.
import { oneLine } from '../redact.ts'
import { remainingTitle, sayChange, type RemainingChange } from '../verdict/remaining-changes.ts'

export function changeLines(changes: RemainingChange[] = []): string[] {
  return changes.length === 0 ? [] : [`${remainingTitle}:`, ...changes.map(change => `- ${oneLine(sayChange(change))}`)]
}
