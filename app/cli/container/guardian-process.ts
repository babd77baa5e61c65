// The guardian container, which heals the faults of Haywire's container, since a run's own guardian dies with that.
// It is started as `guardian-process.ts SOCKET CONTAINER`, prints a line when it is ready, and then the exit code.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createWriteStream, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { dockerClient } from '../../../harness/engine/client.ts'
import { codeEnding } from '../../../harness/host/code-ending.ts'
import { identityOf } from '../../../harness/host/process-identity.ts'
import { registeredRuns, registerRun, type RegisteredRun } from '../../../harness/host/run-registry.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { exitCodes } from '../../exit.ts'
import { projectRoot } from '../../project.ts'
import { startMark } from './copy.ts'
import { ignoreStopSignals } from '../../../harness/host/stop-signals.ts'
import { healingFilesOf } from '../../targets/redaction.ts'

const [socketPath = '', name = ''] = process.argv.slice(2)
const container = dockerClient({ socketPath }).getContainer(name)
const say = (line: string): void => void process.stderr.write(`${line}\n`)
const ownRuns = (): RegisteredRun[] => registeredRuns().filter(run => run.contextPath.startsWith(`${process.cwd()}/`))

// It must outlive both the container and the command that reads its output.
ignoreStopSignals()
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined)

const removed = container.wait({ condition: 'removed' }) as Promise<{ StatusCode: number }>
await Promise.race([container.inspect(), removed]).catch((error: unknown) => {
  say(messageOf(error))
  process.exit(exitCodes.unfit)
})
writeFileSync(startMark, '')
// The input ends if `haywire container` is killed or loses its connection. No run may go on unattended.
process.stdin.resume().once('end', () => {
  container
    .kill({ signal: 'SIGINT' })
    .catch(() => container.remove({ force: true }))
    .catch(() => undefined)
})
process.stdout.write('ready\n')
const code = await afterExit((await removed).StatusCode)
process.stdout.write(`${code}\n`, () => process.exit())

async function afterExit(status: number): Promise<number> {
  const killed = status > 128
  // After exit code 5, healing has been tried, or the user has declined it.
  if (status === exitCodes.unhealed) return status
  if (!killed && status !== exitCodes.inconclusive && ownRuns().length === 0) return status
  await Promise.all(ownRuns().map(guard))
  // Loaded only now, because every command waits for this process to start.
  const { removeAbandoned } = await import('../../targets/abandoned.ts')
  const left = (await removeAbandoned(undefined, say)).flatMap(report => report.left)
  for (const text of left) say(`LEFT: ${text}`)
  if (left.length + ownRuns().length > 0) return exitCodes.unhealed
  return killed ? exitCodes.interrupted : status
}

/** Starts the run's guardian again, and waits until it has healed and posted to the webhook. */
async function guard(run: RegisteredRun): Promise<void> {
  const { harness } = run
  const { contextPath } = healingFilesOf(run)
  const program = join(projectRoot, `app/run/guardian-process${codeEnding}`)
  const child = spawn(process.execPath, [program, contextPath, String(harness.pid), harness.startTime])
  const guardian = identityOf(child.pid ?? 0)
  if (guardian) registerRun({ ...run, guardian })
  child.stderr.pipe(process.stderr)
  child.stderr.pipe(
    createWriteStream(join(dirname(run.contextPath), 'guardian.log'), { flags: 'a' }).on('error', () => undefined),
  )
  await once(child, 'close')
}
