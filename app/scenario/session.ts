// What the scenarios of a run share: access to the cluster, the browser, the history and the journal.
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import type { Access } from '../../harness/access.ts'
import { tellingCommands } from '../../harness/history/console-commands.ts'
import { HistoryWriter } from '../../harness/history/history.ts'
import { Journal } from '../../harness/leases/journal.ts'
import type { Ownership } from '../../harness/leases/ownership.ts'
import { clockOf, interruptChannel, type RunContext } from '../../harness/run-context.ts'
import { accessTo, systemOf } from '../../harness/systems/index.ts'
import type { Calibrated, System } from '../../harness/systems/contract/system.ts'
import { SharedLab } from '../fleet/shared-lab.ts'
import type { ReadingFound } from './readings.ts'
import type { ScenarioResult } from './result.ts'
import { followAddresses } from '../../harness/kubernetes/addresses.ts'
import type { Masks } from '../../harness/history/masks.ts'

export interface Session {
  context: RunContext
  system: System
  access: Access
  browser: KeptBrowser
  history: HistoryWriter
  journal: Journal
  /** set if several machines share the cluster */
  ownership?: Ownership
  /** the node that was primary before the run's first fault */
  activeAtFirst: string | undefined
  /** the addresses that the nodes had before the first fault, including floating ones */
  nodeAddresses?: string[]
  /** the cluster has been healthy in this run, so the target's status commands can succeed */
  wasHealthy?: true
  /** a case by hand has waited for the cluster to be healthy */
  waitedByHand?: true
  /** the readings taken once from the healthy cluster */
  readInPeace?: ReadingFound[]
  /** the readings that the last scenario left unchanged, which the next one need not take again */
  unchanged?: ReadingFound[] | undefined
  calibrated?: Calibrated | undefined
  /** the result of all later scenarios, after an unmet precondition or a service that has stayed down */
  stoppedBy?: Pick<ScenarioResult, 'why' | 'spoiled' | 'clusterInDoubt'>
  /** every version that the product has reported in this run */
  productVersions: Set<string>
  /** the time budget has left a scenario for a later run */
  hasPostponed?: true
  /** aborted when the run is interrupted, or when the current scenario overruns the time budget */
  interrupted: AbortSignal
  close(): Promise<void>
}

export async function openSession(context: RunContext, masks: Masks): Promise<Session> {
  await followAddresses(context.target)
  const history = new HistoryWriter(context.historyPath, clockOf(context), masks)
  const interrupt = new AbortController()
  const channel = new BroadcastChannel(interruptChannel)
  channel.onmessage = () => interrupt.abort(new Interrupted())
  const lab = SharedLab.of(context)
  lab?.follow(() => interrupt.abort(new Interrupted()))
  const system = systemOf(context.target)
  const browser = new KeptBrowser()
  const access = tellingCommands(accessTo(context.target, browser), history, system.commands)
  // Start the browser early. If that fails, the first page reports the error.
  if (system.setup.page) browser.launched().catch(() => undefined)
  return {
    context,
    system,
    access,
    browser,
    history,
    journal: new Journal(context.journalPath),
    ...(lab && { ownership: lab }),
    activeAtFirst: undefined,
    productVersions: new Set(),
    interrupted: interrupt.signal,
    async close() {
      channel.close()
      await Promise.all([browser.close(), access.close(), lab?.[Symbol.asyncDispose]()])
    },
  }
}

class Interrupted extends Error {
  override name = 'Interrupted'
  constructor() {
    super('interrupted')
  }
}
