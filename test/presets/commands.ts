// Runs the commands of a shipped preset in a shell, where functions can stand in for the software.
import { spawnSync, type SpawnSyncReturns } from 'node:child_process'
import { mergedKeysOf } from '../../app/targets/target-file.ts'

export type Variables = Record<string, string>

interface Preset {
  endpoints: Record<string, { command: string }>
  onNodes: { env: Variables; isPrimary: string; healthCheck: string; replicatesFrom: string }
  clientCommands: { env: Variables; write: string; refused: string }
  checks: Record<string, { command: string }>
  faults: { switchover: { do: string } }
  run: (script: string, variables?: Variables) => SpawnSyncReturns<string>
}

export function presetCalled(name: string): Preset {
  const keys = mergedKeysOf(Buffer.from(`extends: ${name}\nworkload: {}`), 'lab.yaml') as Omit<Preset, 'run'>
  const env = { PATH: process.env.PATH, ...keys.clientCommands?.env, ...keys.onNodes.env }
  return {
    ...keys,
    run: (script, variables) => spawnSync('sh', ['-c', script], { env: { ...env, ...variables }, encoding: 'utf8' }),
  }
}
