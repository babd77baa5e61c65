// A run that has switched a machine off, in a process of its own that is there to be ended in one way or another.
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { readHistory } from '../harness/history/history.ts'
import { identityOf, isAlive, type ProcessIdentity } from '../harness/host/process-identity.ts'
import { writeRunContext } from '../harness/run-context.ts'
import { labDir } from '../app/targets/twins.ts'
import type { Target } from '../harness/target/target.ts'
import { memoryTarget } from './memory-cluster.ts'
import { until } from './until-end.ts'

/** A harness of its own process with a guardian of its own; the machine's power is a file. */
export async function doomed({
  on,
  listens = false,
}: { on?: string; /** it ends when it is told to, and heals before that */ listens?: boolean } = {}): Promise<{
  folder: string
  harness: ChildProcess
  guardian: ProcessIdentity
  power(): string
  phases(): string[]
}> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  stateHome(folder)
  mkdirSync(join(folder, 'evidence'))
  const { target, power } = await poweredByFile(folder, on)
  mkdirSync(labDir(target.name), { recursive: true })
  const contextPath = context(folder, target)
  writeFileSync(join(folder, 'history.jsonl'), '')
  const harness = spawn(
    process.execPath,
    [join(import.meta.dirname, 'doomed-harness.ts'), contextPath, listens ? 'listens' : ''],
    {
      stdio: ['pipe', 'pipe', 'inherit'],
    },
  )
  onTestFinished(() => {
    harness.kill('SIGKILL')
  })
  const [pid] = (await once(harness.stdout, 'data')) as [Buffer]
  const guardian = identityOf(Number(String(pid)))
  if (!guardian) throw new Error(`no guardian: ${String(pid)}`)
  onTestFinished(() => {
    if (isAlive(guardian)) process.kill(guardian.pid, 'SIGKILL')
  })
  return {
    folder,
    harness,
    guardian,
    power: () => readFileSync(power, 'utf8'),
    phases: () =>
      readHistory(join(folder, 'history.jsonl')).flatMap(event =>
        event.type === 'fault' ? [`${event.phase} ${/^by \w+/.exec(event.detail ?? '')?.[0]}`] : [],
      ),
  }
}

/** A cluster whose first node answers at a port of this machine, and has power as long as a file says so. */
export async function poweredByFile(folder: string, on?: string): Promise<{ target: Target; power: string }> {
  const power = join(folder, 'power')
  writeFileSync(power, 'off')
  const server = createServer(socket => socket.on('error', () => undefined).end('SSH-2.0-test\r\n')).listen(
    0,
    '127.0.0.1',
  )
  await once(server, 'listening')
  onTestFinished(() => {
    server.close()
  })
  const { port } = server.address() as AddressInfo
  const [first, ...others] = memoryTarget.nodes
  if (!first) throw new Error('no node')
  const target: Target = {
    ...memoryTarget,
    nodes: [{ ...first, ssh: { ...first.ssh, host: '127.0.0.1', port } }, ...others],
    power: {
      driver: 'commands',
      status: `cat ${power}`,
      on: on ?? `printf on > ${power}`,
      off: `printf off > ${power}`,
    },
  }
  return { target, power }
}

export function context(folder: string, target: Target): string {
  const path = join(folder, 'context.json')
  writeRunContext(path, {
    run: 'doomed',
    runDir: folder,
    historyPath: join(folder, 'history.jsonl'),
    evidenceDir: join(folder, 'evidence'),
    journalPath: join(folder, 'journal.jsonl'),
    startNs: String(process.hrtime.bigint()),
    startUtc: new Date().toISOString(),
    target,
    seed: 1,
    scenarios: [],
    without: [],
    until: [],
    defects: [],
  })
  return path
}

/** The user's state directory of this test. */
export function stateHome(folder: string): void {
  vi.stubEnv('XDG_STATE_HOME', join(folder, 'state'))
  vi.stubEnv('TMPDIR', folder)
  onTestFinished(() => {
    vi.unstubAllEnvs()
  })
}

export async function killed(guardian: ProcessIdentity): Promise<void> {
  process.kill(guardian.pid, 'SIGKILL')
  await until(() => !isAlive(guardian))
}
