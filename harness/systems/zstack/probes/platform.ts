// Samples the platform's view of the business VMs every few seconds.
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { ZstackApi } from '../access/api.ts'
import { platformOf } from '../access/platform.ts'
import type { ZstackTarget } from '../target.ts'

const periodMs = 2000

export function watchPlatform(target: ZstackTarget, sampling: Sampling): void {
  const api = new ZstackApi(target)
  sampling.signal.addEventListener('abort', () => void api.close(), { once: true })
  sampleEvery(periodMs, { probe: 'platform', from: 'harness' }, platformOf(target, api), sampling)
}
