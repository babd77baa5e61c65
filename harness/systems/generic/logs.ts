// The logs of a generic cluster. Only lines that match `failOn` fail a run, since any fault makes peers log errors.
import type { ProductLog } from '../../logs.ts'
import { meaningsOf } from '../../text/pattern-dialects.ts'
import type { GenericTarget } from './target.ts'

export function productLog({ onNodes: { logs } }: GenericTarget): ProductLog {
  return {
    units: logs?.units ?? [],
    identifiers: [],
    files: logs?.files ?? [],
    optional: logs?.optional ?? [],
    understand: ({ text, wallMs, identifier, unit, pid, priority, log }) => ({
      wallMs,
      program: identifier ?? unit ?? log,
      pid,
      priority: priority ?? 6,
      text,
    }),
    lists: {
      badNews: (logs ? meaningsOf(logs.badNews) : []).map(pattern => ({
        pattern,
        why: 'it matches `onNodes.logs.failOn`',
        source: 'the target file',
      })),
      expected: [{ pattern: '', why: 'only lines that match `onNodes.logs.failOn` fail a run' }],
    },
  }
}
