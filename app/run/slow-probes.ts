// Runs the slow probes (consoles, databases, pages, the client) in their own thread, so that they do not delay the
// endpoint probes.
import { parentPort, workerData } from 'node:worker_threads'
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import { watchFromClient } from '../../harness/probes/from-client.ts'
import type { Sampling } from '../../harness/probes/sampling.ts'
import { SampleWriter } from '../../harness/probes/samples.ts'
import { UsualAnswers } from '../../harness/probes/usual-answers.ts'
import { clockOf, readRunContext } from '../../harness/run-context.ts'
import { accessTo, systemOf } from '../../harness/systems/index.ts'
import { followAddresses } from '../../harness/kubernetes/addresses.ts'
import { masksOf } from '../targets/run-masks.ts'

const context = readRunContext(String(workerData))
const { target } = context
await followAddresses(target)
const system = systemOf(target)
const stop = new AbortController()
const samples = new SampleWriter(context.historyPath, masksOf(context.target))
const sampling: Sampling = { clock: clockOf(context), emit: samples.emit, signal: stop.signal }
const browser = new KeptBrowser()
browser.takesPictures = false
const access = accessTo(target, browser)
const probes = system.watch(target)

const usual = new UsualAnswers(context, stop.signal)
watchFromClient(access, system.doors(target), { ...sampling, emit: usual.judging(samples.emit) })
for (const probe of probes) probe.start({ access, browser, looking: sampling, context })

parentPort?.once('message', () => void end())

async function end(): Promise<void> {
  stop.abort(new Error('the probes are being stopped'))
  await samples.flush()
  await Promise.allSettled([browser.close(), access.close()])
  parentPort?.close()
}
