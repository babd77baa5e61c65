// Implements the user's emergency stop. While its file exists in the state directory, active runs end and no new run
// starts.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stateDir } from './state.ts'

export function stopRuns(): void {
  mkdirSync(stateDir(), { recursive: true })
  if (!existsSync(path())) writeFileSync(path(), new Date().toISOString())
}

/** When runs were stopped, in UTC; undefined if runs may start. */
export function stoppedSince(): string | undefined {
  return existsSync(path()) ? readFileSync(path(), 'utf8') : undefined
}

export function resumeRuns(): void {
  rmSync(path(), { force: true })
}

function path(): string {
  return join(stateDir(), 'stopped')
}
