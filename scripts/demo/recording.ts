// Unpacks the demo's recorded run so that nobody takes it for a test of this machine.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunFile } from '../../reports/run-file.ts'
import { unpackRecording } from '../pictures/recording.ts'

/** Returns the run's folder. The label is the cluster's name, which both the report and the dashboard show. */
export function unpackLabelledRecording(parent: string): string {
  const folder = unpackRecording('failover', parent)
  const { target } = JSON.parse(readFileSync(join(folder, 'run.json'), 'utf8')) as RunFile
  for (const file of ['run.json', 'history.jsonl'].map(name => join(folder, name)))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(`"${target}"`, '"patroni (a recording)"'))
  return folder
}
