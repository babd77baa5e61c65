// What the web UI shows of the hosts, read by a browser every few seconds.
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import type { ZstackGui } from '../gui.ts'
import type { Host } from '../hosts.ts'

/** A browser needs a second of the processor for a look, and each loads the page anew. In ms. */
const periodMs = 10_000

export function watchHosts(gui: ZstackGui, sampling: Sampling): void {
  const sample = async (signal: AbortSignal): Promise<{ hosts: Host[] }> => ({ hosts: await gui.hosts(signal) })
  sampleEvery(periodMs, { probe: 'web-ui', from: 'harness' }, sample, sampling)
}
