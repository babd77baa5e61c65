// A real `haywire run` is killed with SIGKILL in the middle of a partition, and the partition still ends.
import { execFile, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, onTestFinished, test } from 'vitest'
import { stringify } from 'yaml'
import { targetFileText } from '../../app/targets/target-file.ts'
import { processesOf, programs } from '../../bench/run-processes.ts'
import { readHistory } from '../../harness/history/history.ts'
import { registeredRuns } from '../../harness/host/run-registry.ts'
import { accessTo } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { output } from '../harness/faults/sandbox.ts'
import { unreachable } from './cluster.ts'

const haywire = 'app/cli/main.ts'
const name = 'killed-run'
const waiting = { timeout: 120_000, interval: 500 }
const leftovers = `ls -d /run/haywire-* /var/lib/haywire-flight-* 2>/dev/null
{ nft list tables; iptables-save; ip6tables-save; } 2>/dev/null | grep -i haywire_; :`

export function killedRunContract(target: Target, timeoutMs: number): void {
  describe('kill -9 in the middle of a partition', { timeout: timeoutMs }, () => {
    test('of the command: the guardian heals', async () => {
      const run = await partitionedRun(target)
      process.kill(run.pid, 'SIGKILL')
      await expect.poll(() => processesOf(run.context), waiting).toEqual([])
      expect(run.details().at(-1)).toMatch(/^proven-healed by guardian/)
      expect([await run.isPartitioned(), await run.left()]).toEqual([false, ''])
    })

    test('of every process: the node heals itself at the deadline, and `haywire heal` removes the rest', async () => {
      const run = await partitionedRun(target)
      const guardians = processesOf(run.context, programs.guardian)
      for (const pid of new Set([...guardians, ...processesOf(run.context), run.pid])) process.kill(pid, 'SIGKILL')
      expect(await run.isPartitioned()).toBe(true)
      await expect.poll(run.isPartitioned, waiting).toBe(false)
      expect(run.details().at(-1)).toMatch(/^proven /)
      await promisify(execFile)(process.execPath, [haywire, 'heal', name])
      expect(run.details().at(-1)).toMatch(/^proven-healed by heal/)
      expect(await run.left()).toBe('')
    })
  })
}

/** Starts a run on the target's machines, and resolves when its partition is proven. */
async function partitionedRun(target: Target) {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-killed-'))
  const access = accessTo(target)
  const [file, out] = [join(folder, 'target.yaml'), join(folder, 'run')]
  writeFileSync(file, withoutCluster(target), { mode: 0o600 })
  const words = ['run', join(import.meta.dirname, 'long-partition.ts'), '--target', file, '--yes', name, '--out', out]
  const child = spawn(process.execPath, [haywire, ...words], { stdio: ['ignore', 'inherit', 'inherit'] })
  onTestFinished(async () => {
    child.kill('SIGINT')
    await access.close()
    // A run that is not healed still needs its journal.
    if (!registeredRuns().some(run => run.target === name)) rmSync(folder, { recursive: true })
  })
  const details = (): string[] =>
    readHistory(join(out, 'history.jsonl')).flatMap(event =>
      event.type === 'fault' ? `${event.phase} ${event.detail}` : [],
    )
  const state = (): string | undefined => (child.exitCode === null ? details().at(-1) : 'exited')
  await expect.poll(state, waiting).toMatch(/^(proven |exited)/)
  expect(child.exitCode).toBeNull()
  const { on, by } = unreachable('public')
  return {
    pid: child.pid!,
    context: registeredRuns().find(run => run.harness.pid === child.pid)!.contextPath,
    details,
    isPartitioned: async () => (await access.root(on).run(by)).code === 0,
    left: async () => (await Promise.all(target.nodes.map(node => output(access.root(node.name), leftovers)))).join(''),
  }
}

/** A target file for the same machines, whose only service is web.py on the second node. */
function withoutCluster({ nodes, power, capabilities }: Target): string {
  const machines = targetFileText({ nodes, power, capabilities } as Target)
  return `${machines}${stringify({
    name,
    system: 'described',
    endpoints: { web: { url: `http://${nodes[1]?.addresses.public}:8090/`, expect: 'up' } },
    onNodes: { isPrimary: `test "$(hostname)" = ${nodes[0]?.name}`, healthCheck: 'test -d /proc/1' },
    limits: { outage: '60s' },
  })}`
}
