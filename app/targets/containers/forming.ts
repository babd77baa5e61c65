// Waits until a cluster that Haywire has just started is healthy, and says meanwhile what is wrong.
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { exitOf } from '../../../harness/engine/output.ts'
import { accessTo, systemOf } from '../../../harness/systems/index.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { lacksShards } from '../../../harness/systems/generic/topology/shards.ts'
import { Diagnosing } from '../../../harness/systems/shared/diagnosing.ts'
import { openHealth } from '../../../harness/systems/shared/health.ts'
import { attachedContainerOf, type Target } from '../../../harness/target/target.ts'
import { sayMs } from '../../../harness/time/duration.ts'
import { eventually, NotObserved, type PollResult } from '../../../harness/time/eventually.ts'
import { sayingWhy } from '../../../reports/terminal/waiting.ts'
import { withShardsIfFound } from '../shards.ts'

interface Forming {
  withinMs: number
  say(text: string): void
  signal: AbortSignal
}

/** Adds its shards. Does not reject on a timeout: the run or `target check` then reports what is unhealthy. */
export async function untilFormed<T extends Target>(target: T, forming: Forming): Promise<T> {
  const found = await withShardsIfFound(target, forming)
  if (!lacksShards(found as Partial<GenericTarget>)) await untilHealthy(found, forming)
  return found
}

async function untilHealthy(target: Target, { withinMs, say, signal }: Forming): Promise<void> {
  const access = accessTo(target)
  const browser = new KeptBrowser()
  try {
    await using opened = await openHealth(systemOf(target), { access, browser })
    using diagnosing = new Diagnosing(systemOf(target), access)
    const what = `a healthy cluster, for up to ${sayMs(withinMs)}`
    const health = sayingWhy(diagnosing.explained(opened.health), what, say)
    const observe = async (until: AbortSignal): Promise<PollResult<unknown>> => {
      const exit = await firstExit(target)
      return exit === undefined ? health(until) : { value: undefined, satisfied: false, observed: exit, final: true }
    }
    await eventually('the cluster is healthy', observe, { within: `${withinMs}ms`, every: '500ms', signal })
  } catch (error) {
    if (!(error instanceof NotObserved)) throw error
    const exit = await firstExit(target)
    if (exit !== undefined) throw new Error(exit, { cause: error })
  } finally {
    await browser.close()
    await access.close()
  }
}

/** A container that its restart policy brings back is `restarting`, and may yet join. */
async function firstExit({ nodes }: Target): Promise<string | undefined> {
  for (const node of nodes) {
    const attached = attachedContainerOf(node)
    const container = attached && dockerAt(attached.socket).getContainer(attached.id)
    if (!container || (await container.inspect()).State.Status !== 'exited') continue
    const exit = await exitOf(container)
    if (exit !== undefined) return `the container of the node ${node.name} ${exit}`
  }
  return undefined
}
