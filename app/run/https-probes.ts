// Sends HTTPS probes from their own thread. A handshake computes for up to 10 ms, depending on the host's TLS settings,
// which would delay a frequent TCP probe.
import { parentPort, workerData } from 'node:worker_threads'
import type { Endpoint } from '../../harness/endpoints/endpoint.ts'
import { resolveNames } from '../../harness/host/host-names.ts'
import { requestSamplersOf, runSampler } from '../../harness/probes/endpoint-samplers.ts'
import { SampleWriter } from '../../harness/probes/samples.ts'
import { UsualAnswers } from '../../harness/probes/usual-answers.ts'
import { clockOf, readRunContext } from '../../harness/run-context.ts'
import { masksOf } from '../targets/run-masks.ts'

const { contextPath, endpoints } = workerData as { contextPath: string; endpoints: Endpoint[] }
const context = readRunContext(contextPath)
resolveNames(context.target.hostNames ?? {})
const clock = clockOf(context)
const stop = new AbortController()
const { signal } = stop
const samples = new SampleWriter(context.historyPath, masksOf(context.target))

parentPort?.once('message', () => stop.abort(new Error('the probes are being stopped')))
const emit = new UsualAnswers(context, signal).judging(samples.emit)
const samplers = endpoints.flatMap(endpoint => requestSamplersOf(endpoint, { clock, emit }, signal))
await Promise.all(samplers.map(sampler => runSampler(sampler, { clock, signal })))
await samples.flush()
process.exit(0)
