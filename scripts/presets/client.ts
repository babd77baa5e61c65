// Runs the independent client of a case, and keeps its output.
import { spawn } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { eventually } from '../../harness/time/eventually.ts'
import { interrupted } from '../stages.ts'
import type { Deployment } from './deployment.ts'
import { docker } from './docker.ts'
import type { Attempt } from './figures.ts'

export interface Client {
  /** Ends the writing. Rejects if it has ended by itself. */
  stop(): Promise<Attempt[]>
  read(): Promise<Set<string>>
}

/** Runs can share a cluster, so each gets its own range of numbers. */
let started = 0

/** Resolves once a write has been acknowledged. */
export async function startClient(deployment: Deployment, env: Record<string, string>, log: string): Promise<Client> {
  const container = [
    '--init',
    `--network=${await deployment.network()}`,
    ...Object.entries(env).map(([name, value]) => `--env=${name}=${value}`),
    ...deployment.tool('./client.sh'),
  ]
  const [id = ''] = await docker('create', ...container, 'write', String(++started * 100_000))
  const child = spawn('docker', ['start', '--attach', id], { detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
  const attempts: Attempt[] = []
  child.stderr.on('data', (text: Buffer) => appendFileSync(log, text))
  createInterface(child.stdout).on('line', line => {
    const [, outcome, record, node] = /^(ok|failed) (\d+)(?: (\S+))?/.exec(line) ?? []
    if (record !== undefined) attempts.push({ record, ok: outcome === 'ok', atMs: Date.now(), node })
    appendFileSync(log, `${new Date().toISOString()} ${line}\n`)
  })
  await eventually(
    `the independent client writes (see ${log})`,
    async () => ({
      value: undefined,
      satisfied: attempts.some(({ ok }) => ok),
      observed: `${attempts.length} attempts`,
      final: child.exitCode !== null,
    }),
    { within: '60s', signal: interrupted },
  )
  return {
    async stop() {
      if (child.exitCode !== null) throw new Error(`the independent client exited ${child.exitCode}: see ${log}`)
      await docker('rm', '--force', '--volumes', id)
      return attempts
    },
    read: async () => new Set((await docker('run', '--rm', ...container, 'read')).map(line => line.trim())),
  }
}
