// Lists the runs that may need healing. Each has a small file in the user's state directory until it ends cleanly.
import { hash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ProcessIdentity } from './process-identity.ts'
import { readIfThere } from './read-file.ts'
import { stateDir } from './state.ts'

export interface RegisteredRun {
  run: string
  /** the target's name, so that `haywire heal TARGET` finds the run */
  target: string
  contextPath: string
  journalPath: string
  /** the process that owns the faults */
  harness: ProcessIdentity
  guardian?: ProcessIdentity
  /** it was interrupted, and exits once it has healed */
  stopping?: true
  /** `haywire heal` has reported that its folder is gone, so it is listed only if that is back */
  wasMissing?: boolean
}

export function registerRun(entry: RegisteredRun): void {
  mkdirSync(directory(), { recursive: true })
  // Write and rename, so that a reader never sees a partial file.
  const temporary = join(directory(), `.${process.pid}.tmp`)
  writeFileSync(temporary, `${JSON.stringify(entry, null, 2)}\n`)
  renameSync(temporary, pathOf(entry))
}

/** Makes `haywire heal` wait for the runs of this process instead of skipping them. */
export function markOwnRunsStopping(): void {
  for (const entry of registeredRuns()) if (entry.harness.pid === process.pid) registerRun({ ...entry, stopping: true })
}

export function unregisterRun(entry: Pick<RegisteredRun, 'run' | 'contextPath'>): void {
  rmSync(pathOf(entry), { force: true })
}

export function registeredRuns(): RegisteredRun[] {
  return files()
    .map(name => JSON.parse(readFileSync(join(directory(), name), 'utf8')) as RegisteredRun)
    .filter(({ wasMissing, contextPath }) => !wasMissing || existsSync(contextPath))
}

function files(): string[] {
  try {
    return readdirSync(directory())
      .filter(name => name.endsWith('.json'))
      .sort()
  } catch {
    return []
  }
}

function directory(): string {
  return join(stateDir(), 'runs')
}

/** Two run folders may have the same name in different places. */
function pathOf({ run, contextPath }: Pick<RegisteredRun, 'run' | 'contextPath'>): string {
  // Earlier releases used only the end of the path, which such folders share.
  const earlier = join(directory(), `${run}-${Buffer.from(contextPath).toString('base64url').slice(-24)}.json`)
  if (readIfThere(earlier)?.includes(JSON.stringify(contextPath))) return earlier
  return join(directory(), `${run}-${hash('sha256', contextPath).slice(0, 24)}.json`)
}
