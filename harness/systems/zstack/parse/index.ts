// The parsers for the output of `zsha`, by subcommand.
import { parseInstall, parseUninstall } from './install.ts'
import { parseMigrate } from './migrate.ts'
import { parseCheck, parseReset, parseVersion, parseWritten } from './sayings.ts'
import { parseRecordedStatus } from './status.ts'

/** Each parser throws NotUnderstood if it cannot parse the output with certainty. */
export const parsers: Record<string, (transcript: string) => unknown> = {
  status: parseRecordedStatus,
  'status-conf': parseRecordedStatus,
  migrate: parseMigrate,
  install: parseInstall,
  uninstall: parseUninstall,
  'check-config': parseCheck,
  'export-config': parseWritten,
  'config-sample': parseWritten,
  'reset-MNVM-password': parseReset,
  version: parseVersion,
}
