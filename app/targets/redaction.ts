// Keeps what a run's processes need unmasked in the state folder, until the run is over and healed.
//
// A password may equal a user's or a service's name, or be part of an undo command.
import { hash } from 'node:crypto'
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { passwordsIn } from '../../harness/text/secrets-in-text.ts'
import { allSecretsOf, textsIn } from '../../harness/access/secrets.ts'
import { registeredRuns, unregisterRun, type RegisteredRun } from '../../harness/host/run-registry.ts'
import { stateDir } from '../../harness/host/state.ts'
import { Journal, noted, stepChange } from '../../harness/leases/journal.ts'
import { readRunContext } from '../../harness/run-context.ts'
import { redactFolder, redactJson, redactor } from '../../reports/redact.ts'
import { readIfThere } from '../../harness/host/read-file.ts'
import type { StepChange } from '../../harness/systems/shared/source-steps/step-change.ts'

/** `contextPath` is that of the masked copy in the run's folder. */
export type RunIdentity = Pick<RegisteredRun, 'contextPath' | 'harness'>

/** The folder with the run's unmasked context, journal and configuration. */
export function originalsOf({ contextPath, harness }: RunIdentity): string {
  return join(stateDir(), 'unhealed', hash('sha256', `${contextPath} ${harness.pid} ${harness.startTime}`).slice(0, 16))
}

/** The files to heal from. A run of an earlier release may have them only in its own folder. */
export function healingFilesOf(run: RunIdentity): Pick<RegisteredRun, 'contextPath' | 'journalPath'> {
  const originals = originalsOf(run)
  const folder = existsSync(originals) ? originals : dirname(run.contextPath)
  return { contextPath: join(folder, 'context.json'), journalPath: join(folder, 'journal.jsonl') }
}

/**
 * Adds a masked copy of the journal to the run's folder, and masks what could not be masked when it was written: a token
 * that only a later step showed to be one, and a password that is also a name or a word in the judged data.
 * Call it when nothing writes to the folder any more.
 */
export function redactRun(run: RunIdentity): void {
  const { contextPath, journalPath } = healingFilesOf(run)
  if (contextPath === run.contextPath && needsHealing(run)) return
  const { leases, secrets: learnt = [] } = new Journal(journalPath).read()
  const secrets = [
    ...allSecretsOf(readRunContext(contextPath).target),
    ...learnt,
    // A scenario's own faults have commands that are not in the target.
    ...textsIn(leases).flatMap(passwordsIn),
    ...leases.flatMap(({ fault }) => (fault.kind === stepChange ? (fault.parameters as StepChange).secrets : [])),
  ]
  const runDir = dirname(run.contextPath)
  writeFileSync(join(runDir, 'journal.jsonl'), redactJson(readIfThere(journalPath) ?? '', redactor(secrets)))
  redactFolder(runDir, secrets)
}

/** Deletes the originals, unless the run still needs healing. */
export function dropOriginals(run: RunIdentity): void {
  if (!needsHealing(run)) noted(() => rmSync(originalsOf(run), { recursive: true, force: true }))
}

/** For a run whose faults are gone: brings its folder up to date, and keeps nothing unmasked. */
export function forgetRun(run: RegisteredRun): void {
  unregisterRun(run)
  noted(() => redactRun(run))
  dropOriginals(run)
}

function needsHealing({ contextPath }: RunIdentity): boolean {
  return registeredRuns().some(run => run.contextPath === contextPath)
}
