// Samples the hosts page of the web UI in a browser.
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { ifReadable } from '../../../unreadable.ts'
import type { ZstackGui } from '../access/gui.ts'
import type { Host } from '../access/hosts.ts'

/** Each sample reloads the page, which costs about a second of CPU time. */
const periodMs = 10_000

export function watchHosts(gui: ZstackGui, sampling: Sampling): void {
  const sample = async (signal: AbortSignal): Promise<{ hosts: Partial<Host>[] }> => ({
    // No check can use a sample without the status, so that one throws.
    hosts: (await gui.hosts(signal)).map(host => ({
      node: host.node,
      state: ifReadable(() => host.state),
      status: host.status,
    })),
  })
  sampleEvery(periodMs, { probe: 'web-ui', from: 'harness' }, sample, sampling)
}
