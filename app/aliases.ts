// Old names that still work: keys of files, commands and flags. The keys of a target file declare their own.
import type { Unit } from '../harness/units.ts'

/**
 * A renamed key. Schemas and stored JSON keep the old names, so `oldPath` has only those; `*` stands for any key or
 * list index. With `unit`, the old key takes a bare number in that unit, and the new key an amount such as `40s`.
 */
export type KeyAlias = readonly [oldPath: string, name: string, unit?: Unit]

/** A renamed keyword, at the old path of its key. */
export type ValueAlias = readonly [oldPath: string, oldValue: string, value: string]

export interface FileAliases {
  keys: readonly KeyAlias[]
  values: readonly ValueAlias[]
}

/** The `defect.json` of a planted defect. */
export const defectAliases: FileAliases = {
  keys: [
    ['what', 'description'],
    ['breaks', 'failsChecks'],
    ['long', 'slow'],
  ],
  values: [['when', 'formed', 'after-start']],
}

/** The `details.yaml` of an acceptance report. */
export const detailsAliases: FileAliases = {
  keys: [
    ['nodes.*.place', 'location'],
    ['reservations', 'openIssues'],
    ['reservations.*.who', 'raisedBy'],
    ['handedOver', 'deliverables'],
    ['changes.*.what', 'description'],
  ],
  values: [],
}

// Commands and flags

/** Old command → current command. */
export const commandAliases: Readonly<Record<string, string>> = {
  detect: 'test-checks',
  explored: 'explore report',
  book: 'acceptance-report',
  show: 'dashboard',
  'fleet book': 'fleet reserve',
}

/** Old flag → current flag, on every command that has the current one. */
export const flagAliases: Readonly<Record<string, string>> = {
  '--board': '--dashboard',
  '--board-address': '--dashboard-address',
  '--demonstration': '--variant',
  '--lanes': '--workers',
  '--retake': '--rerun',
  '--over': '--summary',
  '--seal': '--digest',
}
