// The guardian, which heals a run's faults if the harness dies. The harness starts it as `guardian-process.ts CONTEXT
// PID STARTTIME`, with a pipe on its standard input.
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { codeEnding } from '../../harness/host/code-ending.ts'
import { isAlive } from '../../harness/host/process-identity.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { guard } from '../../harness/leases/guardian.ts'
import { noted } from '../../harness/leases/journal.ts'
import { readRunContext, sharedContextPath } from '../../harness/run-context.ts'
import { plain } from '../../reports/redact.ts'
import { redactOutput } from '../targets/console-secrets.ts'
import { healingOf } from './healing.ts'
import { dropOriginals, redactRun } from '../targets/redaction.ts'
import { stopSignals } from '../../harness/host/stop-signals.ts'

const [contextPath = '', pid = '', startTime = ''] = process.argv.slice(2)
const context = readRunContext(contextPath)
const harness = { pid: Number(pid), startTime }
const run = { contextPath: sharedContextPath(context), harness }
redactOutput(context.target)
const access = accessTo(context.target)
const say = (text: string): void => noted(() => process.stderr.write(`${new Date().toISOString()} ${text}\n`))

// Ignore signals: the guardian must outlive the harness to heal whatever it leaves.
for (const signal of stopSignals)
  process.on(signal, () => say(`${signal} ignored: the guardian ends when the run does`))
// The harness reads only the first line.
process.stdout.on('error', () => undefined)

process.stdout.write('ready\n')
const report = await guard({
  contextPath,
  harness,
  pipe: process.stdin,
  healing: healingOf(context, access, 'guardian'),
  say,
})
await access.close()
if (!isAlive(harness)) {
  noted(() => redactRun(run))
  dropOriginals(run)
}
if (process.env.HAYWIRE_WEBHOOK && !isAlive(harness))
  spawn(process.execPath, [join(import.meta.dirname, `webhook-process${codeEnding}`), run.contextPath], {
    // The kernel limits the size of one variable to 128 kB.
    env: { ...process.env, HAYWIRE_LEFT: plain(report.left.join('\n')).slice(0, 20_000) },
    detached: true,
    stdio: ['ignore', 'ignore', 'inherit'],
  })
process.exit(report.left.length === 0 ? 0 : 5)
