// The probe process: `probes-process.ts CONTEXT.json` prints `ready` and runs until its standard input closes.
//
//   main thread, at raised priority: TCP and HTTP probes of the endpoints
//   worker thread, at raised priority: HTTPS probes that would delay a frequent TCP probe (https-probes.ts)
//   worker thread: all slow probes (slow-probes.ts)
import { once } from 'node:events'
import { setPriority } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { codeEnding } from '../../harness/host/code-ending.ts'
import { clockOf, readRunContext } from '../../harness/run-context.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { watchCrowd } from '../../harness/probes/cpu-wait.ts'
import { watchNodeStalls } from '../../harness/engine/node-stalls.ts'
import { SampleWriter } from '../../harness/probes/samples.ts'
import { watchFromHere } from '../../harness/probes/from-here.ts'
import { UsualAnswers } from '../../harness/probes/usual-answers.ts'
import { resolveNames } from '../../harness/host/host-names.ts'
import { followAddresses } from '../../harness/kubernetes/addresses.ts'
import { watchClientStalls } from './client-stalls.ts'
import { ignoreStopSignals } from '../../harness/host/stop-signals.ts'
import { masksOf } from '../targets/run-masks.ts'
import { redactOutput } from '../targets/console-secrets.ts'

/** A GUI's logout may take several seconds. After this time the process exits anyway. */
const endLimitMs = 12_000
/** At this interval or less, a TLS handshake noticeably delays a TCP probe. */
const shortIntervalMs = 10

const contextPath = process.argv[2] ?? ''
const context = readRunContext(contextPath)
redactOutput(context.target)
resolveNames(context.target.hostNames ?? {})
await followAddresses(context.target)
const stop = new AbortController()
const samples = new SampleWriter(context.historyPath, masksOf(context.target))

// Start before raising the priority: threads and browsers inherit it, and must not starve a twin.
const threads = [runThread('slow-probes', contextPath)]
// Measure CPU contention even for a real cluster, because its consoles and pages are queried from this host.
const crowd = watchCrowd(stop.signal)
raisePriority()

// The probes through a jump host share its connection, so they stay in one thread.
const { split = [], whole = [] } = Object.groupBy(systemOf(context.target).doors(context.target), endpoint =>
  endpoint.http?.secure && !endpoint.via && endpoint.everyMs <= shortIntervalMs ? 'split' : 'whole',
)
if (split.length > 0) threads.push(runThread('https-probes', { contextPath, endpoints: split }))
const nodeStalls = watchNodeStalls(context.target)
const clientStalls = watchClientStalls(context.target, crowd)
const watching = watchFromHere({
  doors: [...whole, ...split.map(({ http: _, ...connections }) => connections)],
  crowd,
  nodeStalls: () => ({ ...nodeStalls(), ...clientStalls() }),
  usual: new UsualAnswers(context, stop.signal),
  clock: clockOf(context),
  emit: samples.emit,
  signal: stop.signal,
})

process.stdin.resume().once('end', () => void end())
// The probes must keep recording while the harness heals.
ignoreStopSignals()
process.stdout.on('error', () => undefined)
process.stdout.write('ready\n')

async function end(): Promise<void> {
  if (stop.signal.aborted) return
  setTimeout(() => process.exit(0), endLimitMs).unref()
  stop.abort(new Error('the probes are being stopped'))
  await Promise.all([watching, ...threads])
  await samples.flush()
  process.exit(0)
}

/** Resolves when the thread has ended as asked. Any other end crashes this process. */
async function runThread(name: string, workerData: unknown): Promise<void> {
  const thread = new Worker(join(import.meta.dirname, name + codeEnding), { workerData })
  stop.signal.addEventListener('abort', () => thread.postMessage('end'))
  const [code] = (await once(thread, 'exit')) as [number]
  if (!stop.signal.aborted) throw new Error(`the thread ${name} exited unexpectedly with code ${code}`)
}

/** Does nothing without the privilege. The probes then record how late they run. */
function raisePriority(): void {
  try {
    // On Linux this affects only the main thread, and the threads that it starts later.
    setPriority(process.pid, -10)
  } catch (error) {
    if (!['EACCES', 'EPERM'].includes((error as { info?: { code?: string } }).info?.code ?? '')) throw error
  }
}
