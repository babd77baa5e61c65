// Stores and unpacks the recorded runs that the pictures show.
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const archives = { failover: 'recording.tar.gz', 'data-loss': 'data-loss.tar.gz', plan: 'plan.tar.gz' }

type Recording = keyof typeof archives

/** Leaves out the run's context and its own logs, which hold credentials and paths of the machine that made it. */
export function keepRecording(name: Recording, runDir: string): void {
  const kept = ['history.jsonl', 'run.json', 'evidence']
  // Packed in memory, so that a folder without a run leaves the old recording as it is.
  writeFileSync(
    join(import.meta.dirname, archives[name]),
    execFileSync('tar', ['-czf', '-', '-C', runDir, '--exclude=runner.log', ...kept], { maxBuffer: Infinity }),
  )
}

/** Returns the folder of the run. Its name is always the same, because pages show it. */
export function unpackRecording(name: Recording, parent: string): string {
  const runDir = join(parent, name)
  mkdirSync(runDir, { recursive: true })
  execFileSync('tar', ['-xzf', join(import.meta.dirname, archives[name]), '-C', runDir])
  return runDir
}
