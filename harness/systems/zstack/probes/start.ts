// Which start of the management VM answers: each joins the platform anew, with the time in its own row.
import type { HttpTimeouts } from '../../../access/exchange.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { ZstackApi } from '../api.ts'
import type { ZstackTarget } from '../target.ts'

export const startProbe = 'management-node'
/** Two copies take turns within seconds. */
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
