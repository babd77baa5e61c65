// After kill -9, a user's fault is healed from the journal, whatever has become of the file that defined it.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { healRuns, requireHealed } from '../../../app/cli/heal.ts'
import { packed, unpacked } from '../../../app/fleet/left-behind.ts'
import { healingOf } from '../../../app/run/healing.ts'
import type { FaultCommands } from '../../../harness/faults/custom.ts'
import { identityOf, isAlive } from '../../../harness/host/process-identity.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { Journal } from '../../../harness/leases/journal.ts'
import { readRunContext } from '../../../harness/run-context.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import { startSshServer } from '../access/ssh/ssh-server.ts'
import { context, killed, stateHome } from '../../doomed.ts'
import { noSandbox, sandbox } from '../faults/sandbox.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { until } from '../../until-end.ts'

describe.skipIf(noSandbox)(`a killed run${noSandbox}`, () => {
  test('the guardian heals the fault although its file was deleted', async () => {
    const run = await running()
    await run.proven()
    rmSync(run.module)
    await run.kill()
    await until(() => !isAlive(run.guardian))
    expect(run.lease()).toMatchObject({ phase: 'proven-healed', healer: 'guardian' })
    expect(await run.leftOnNode()).toBe('')
  })

  test('the guardian ends an inject command that is still running', async () => {
    const run = await running({ inject: 'touch /run/begun /run/broken; sleep 600; touch /run/broken' })
    await expect.poll(() => run.sh('ls /run'), { timeout: 30_000 }).toContain('begun')
    await run.kill()
    await until(() => !isAlive(run.guardian))
    expect(run.lease()).toMatchObject({ phase: 'proven-healed', healer: 'guardian' })
    expect(await run.sh("grep -ls 'run/b[e]gun' /proc/[0-9]*/cmdline; :")).toBe('')
  })

  test('`haywire heal` runs the journalled undo and does not load the edited file', async () => {
    const run = await crashed()
    expect(await healRuns('memory', () => undefined)).toEqual({
      healed: ['break-it on primary-node: `proveUndone` exited 0 on primary-node'],
      left: [],
    })
    expect([await run.leftOnNode(), run.moduleWasLoaded()]).toEqual(['', false])
  })

  test('another machine of a fleet heals it and loads nothing from the path in the journal', async () => {
    const run = await crashed()
    const left = packed(readRunContext(run.contextPath))
    if (!left) throw new Error('the journal has nothing open')
    const there = unpacked({ ...left, host: 'another-machine' }, join(run.folder, 'there'))
    const access = accessTo(there.target)
    onTestFinished(() => access.close())
    expect((await healRun(healingOf(there, access, 'heal'))).left).toEqual([])
    expect([await run.leftOnNode(), run.moduleWasLoaded()]).toEqual(['', false])
  })

  test('if the undo fails, `haywire heal` exits 5 and prints the manual undo', async () => {
    await crashed({ undo: 'rmdir /run/broken' })
    const report = await healRuns('memory', () => undefined)
    expect(report).toEqual({
      healed: [],
      left: [expect.stringContaining('by hand: as root on primary-node: rmdir /run/broken; ')],
    })
    expect(() => requireHealed(report)).toThrow(expect.objectContaining({ code: 5 }))
  })
})

/** Both the harness and its guardian were killed, and the user's file now leaves a mark if it is loaded. */
async function crashed(own: Partial<FaultCommands> = {}) {
  const run = await running(own)
  await run.proven()
  await killed(run.guardian)
  await run.kill()
  const mark = join(run.folder, 'loaded')
  writeFileSync(run.module, `process.getBuiltinModule('fs').writeFileSync(${JSON.stringify(mark)}, '')`)
  return { ...run, moduleWasLoaded: () => existsSync(mark) }
}

/** A harness process and its guardian, which reach a sandbox over SSH. */
async function running(own: Partial<FaultCommands> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  stateHome(folder)
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
  mkdirSync(join(folder, 'evidence'))
  const { sh, launcher } = await sandbox()
  const server = await startSshServer({ launcher })
  onTestFinished(async () => server[Symbol.asyncDispose]())
  const nodes = memoryTarget.nodes.map(node => ({ ...node, ssh: server.to, root: server.to }))
  const contextPath = context(folder, { ...memoryTarget, twin: false, nodes })
  const module = join(folder, 'break-it.mjs')
  writeFileSync(module, moduleWith(own))

  const harness = spawn(process.execPath, [join(import.meta.dirname, 'doomed-harness.ts'), contextPath, module], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  onTestFinished(() => void harness.kill('SIGKILL'))
  const guardian = identityOf(Number(String(await once(harness.stdout, 'data'))))
  if (!guardian) throw new Error('the guardian did not start')
  onTestFinished(async () => (isAlive(guardian) ? killed(guardian) : undefined))
  const lease = () => new Journal(join(folder, 'journal.jsonl')).read().leases[0]
  return {
    folder,
    contextPath,
    module,
    guardian,
    sh,
    lease,
    proven: () => until(() => lease()?.phase === 'proven'),
    leftOnNode: () => sh('ls /run | grep "broken\\|haywire" || :'),
    async kill() {
      harness.kill('SIGKILL')
      await once(harness, 'exit')
    },
  }
}

function moduleWith(own: Partial<FaultCommands>): string {
  const commands = {
    inject: 'touch /run/broken',
    prove: 'test -e /run/broken',
    undo: 'rm -f /run/broken',
    proveUndone: 'test ! -e /run/broken',
    ...own,
  }
  return `import { defineFault } from '${new URL('../../../harness/custom/define-fault.ts', import.meta.url).href}'
export default defineFault(${JSON.stringify({ name: 'break-it', description: 'It is broken.', commands })})`
}
