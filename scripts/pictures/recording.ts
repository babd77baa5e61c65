// Stores and unpacks the recorded run that the pictures show.
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const archive = join(import.meta.dirname, 'recording.tar.gz')

/** Leaves out the run's context and its own logs, which hold credentials and paths of the machine that made it. */
export function keepRecording(runDir: string): void {
  const kept = ['history.jsonl', 'run.json', 'evidence']
  // Packed in memory, so that a folder without a run leaves the old recording as it is.
  writeFileSync(
    archive,
    execFileSync('tar', ['-czf', '-', '-C', runDir, '--exclude=runner.log', ...kept], { maxBuffer: Infinity }),
  )
}

/** Returns the folder of the run. Its name is always the same, because pages show it. */
export function unpackRecording(parent: string): string {
  const runDir = join(parent, 'failover')
  mkdirSync(runDir)
  execFileSync('tar', ['-xzf', archive, '-C', runDir])
  return runDir
}
