// Makes a run's folder safe to share, and keeps what healing reads unredacted in the state folder until it is healed.
//
// A password may equal a user's or a service's name, or be part of an undo command.
import { createHash } from 'node:crypto'
import { existsSync, globSync, mkdirSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { passwordsIn } from '../../harness/text/secrets-in-text.ts'
import { allSecretsOf, textsIn } from '../../harness/access/secrets.ts'
import { registeredRuns, unregisterRun, type RegisteredRun } from '../../harness/host/run-registry.ts'
import { stateDir } from '../../harness/host/state.ts'
import { Journal, noted, stepChange } from '../../harness/leases/journal.ts'
import { readRunContext } from '../../harness/run-context.ts'
import { redactFolder } from '../../reports/redact.ts'
import { readIfThere } from '../../harness/host/read-file.ts'
import type { StepChange } from '../../harness/systems/shared/source-steps/step-change.ts'

/** Call it when nothing writes to the folder any more. Returns the files that had a secret. */
export function redactRun(runDir: string): string[] {
  const contextPath = resolve(runDir, 'context.json')
  if (!existsSync(contextPath)) return []
  const run = registeredRuns().find(run => isSameFile(run.contextPath, contextPath))
  const files = run ? healingFilesOf(run) : { contextPath, journalPath: join(runDir, 'journal.jsonl') }
  const { leases, secrets: learnt = [] } = new Journal(files.journalPath).read()
  const secrets = [
    ...allSecretsOf(readRunContext(files.contextPath).target),
    ...learnt,
    // A scenario's own faults have commands that are not in the target.
    ...textsIn(leases).flatMap(passwordsIn),
    ...leases.flatMap(({ fault }) => (fault.kind === stepChange ? (fault.parameters as StepChange).secrets : [])),
  ]
  if (run && files.journalPath !== run.journalPath) writeFileSync(run.journalPath, readFileSync(files.journalPath))
  else if (run && secrets.length > 0) keepOriginals(run)
  return redactFolder(runDir, secrets)
}

/** The files to heal from: the originals if the folder has been redacted, otherwise its own. */
export function healingFilesOf(run: RegisteredRun): Pick<RegisteredRun, 'contextPath' | 'journalPath'> {
  const folder = originalsOf(run)
  return existsSync(folder)
    ? { contextPath: join(folder, 'context.json'), journalPath: join(folder, 'journal.jsonl') }
    : run
}

/** For a run whose faults are gone with its lab: brings its folder up to date, and keeps nothing unredacted. */
export function forgetRun(run: RegisteredRun): void {
  noted(() => redactRun(dirname(run.contextPath)))
  unregisterRun(run)
  dropOriginals()
}

/** Deletes the originals of the runs that need no more healing. */
export function dropOriginals(): void {
  const folders = globSync('unhealed/*', { cwd: stateDir() }).map(name => join(stateDir(), name))
  const needed = registeredRuns().map(originalsOf)
  for (const folder of folders)
    if (!needed.some(path => folder.startsWith(path))) rmSync(folder, { recursive: true, force: true })
}

function keepOriginals(run: RegisteredRun): void {
  const folder = originalsOf(run)
  // Renamed at the end, so that a full disk leaves no partial journal to heal from.
  const draft = `${folder}.new`
  mkdirSync(draft, { recursive: true, mode: 0o700 })
  const keep = (name: string, text: string): void => writeFileSync(join(draft, name), text, { mode: 0o600 })
  keep(
    'context.json',
    JSON.stringify({ ...readRunContext(run.contextPath), journalPath: join(folder, 'journal.jsonl') }),
  )
  keep('journal.jsonl', readIfThere(run.journalPath) ?? '')
  const journal = new Journal(join(draft, 'journal.jsonl'))
  const { configuration } = journal.read()
  if (configuration && existsSync(configuration.path)) {
    keep('configuration.txt', readFileSync(configuration.path, 'utf8'))
    journal.append({ ...configuration, type: 'configuration', path: join(folder, 'configuration.txt') })
  }
  renameSync(draft, folder)
}

function originalsOf({ contextPath, harness }: RegisteredRun): string {
  const name = createHash('sha256').update(`${contextPath} ${harness.pid} ${harness.startTime}`).digest('hex')
  return join(stateDir(), 'unhealed', name.slice(0, 16))
}

/** `runs/latest` is a link. */
function isSameFile(one: string, other: string): boolean {
  return existsSync(one) && realpathSync(one) === realpathSync(other)
}
