// Samples the management node's join date, which changes with every start and so identifies the responding VM.
import type { HttpTimeouts } from '../../../access/http/exchange.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { ZstackApi } from '../access/api.ts'
import type { ZstackTarget } from '../target.ts'

export const startProbe = 'management-node'
/** Short enough to catch two copies that respond in turn. */
const periodMs = 1000
const timeouts: HttpTimeouts = { connectMs: 1000, answerMs: 3000 }

interface ManagementNode {
  hostName: string
  joinDate: string
}

export function watchStart(target: ZstackTarget, sampling: Sampling): void {
  const api = new ZstackApi(target)
  sampling.signal.addEventListener('abort', () => void api.close(), { once: true })
  const sample = async (signal: AbortSignal): Promise<{ joined: string }> => {
    const nodes = await api.read<ManagementNode>('/management-nodes', timeouts, signal)
    return {
      joined: nodes
        .map(({ joinDate }) => joinDate)
        .sort()
        .join(', '),
    }
  }
  sampleEvery(periodMs, { probe: startProbe, from: 'harness' }, sample, sampling)
}
