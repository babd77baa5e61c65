// The one table of old names that still work: keys of the files that people write, commands and flags.
import { limitNames, limitUnit } from '../harness/target/limit-names.ts'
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

/** Target files, and the `target.yaml` of a cluster folder. */
export const targetAliases: FileAliases = {
  keys: [
    ['mayLose', 'blastRadius'],
    ['words', 'labels'],
    ['unwatched', 'notChecked'],
    ['bounds', 'limits'],
    ...[...limitNames].map(([id, name]): KeyAlias => [`bounds.${id}`, name, limitUnit(id)]),
    ['power.settleMs', 'timeout', 'ms'],
    ['power.folder', 'workingDirectory'],
    ['network.cut', 'disconnect'],
    ['network.mend', 'reconnect'],
    ['network.folder', 'workingDirectory'],
    ['databaseDisk.largestGiB', 'maxSize', 'GiB'],
    ['upgrade.back', 'rollback'],
    ['upgrade.forGood', 'irreversible'],
    ['upgrade.*.here', 'local'],
    ['upgrade.*.folder', 'workingDirectory'],

    // Generic clusters
    ['doors', 'endpoints'],
    ['doors.*.serves', 'acceptStatus'],
    ['doors.*.answeredBy', 'instancePattern'],
    ['doors.*.clientTimeoutMs', 'clientTimeout', 'ms'],
    ['onNodes.holds', 'isPrimary'],
    ['onNodes.whole', 'healthCheck'],
    ['onNodes.logs.badNews', 'failOn'],
    ['onThisHost', 'clientCommands'],
    ['onThisHost.once', 'setup'],
    ['onThisHost.longestContent', 'maxContentLength'],
    ['onThisHost.folder', 'workingDirectory'],
    ['promises', 'guarantees'],

    // SSM
    ['surroundings', 'relatedSystems'],

    // Expressway
    ['alone', 'standalone'],
    ['small', 'smallVm'],
    ['unfit', 'incompatible'],
    ['certificates.*.otherName', 'wrongName'],
  ],
  values: [
    ['mayLose', 'one node', 'single-node'],
    ['mayLose', 'the service', 'full-outage'],
    ['unfit.*', 'name server', 'dns'],
    ['unfit.*', 'time server', 'ntp'],
    ['unfit.*', 'never upgraded', 'never-upgraded'],
  ],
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
