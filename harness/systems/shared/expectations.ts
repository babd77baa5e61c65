// Expectations that all systems share: new writes are acknowledged, and every acknowledged write is listed.
import type { Cluster } from '../../cluster.ts'
import type { Duration } from '../../time/duration.ts'
import { message } from '../../message.ts'
import type { Story } from '../../scenario/steps/story.ts'
import type { Load } from '../contract/system.ts'
import { storedId } from '../../history/stored-ids.ts'

/** Options of an expectation. Without `within` or `for`, its default limit applies. */
export interface ExpectOptions {
  /** the acceptance requirements that it proves */
  rows?: string[]
  /** the capabilities that it needs; without them it is skipped */
  needs?: string[]
  within?: Duration
  for?: Duration
}

interface Watched {
  cluster: Pick<Cluster, 'access'>
  story: Story
  workload: Load
}

export interface Acknowledging {
  title: string
  /** what clients create: `account` */
  thing: string
  /** where all of them are listed: `the list of accounts at the VIP` */
  list: string
  /** the check that fails if the list is incomplete */
  lossCheck: string
  /** the check that fails if no write is acknowledged, when no fault could explain a delay */
  check?: string | undefined
  within: Duration
  rows?: string[] | undefined
}

export async function expectAcknowledged(watched: Watched, asked: Acknowledging): Promise<void> {
  const { cluster, story, workload } = watched
  const { thing, list, lossCheck, rows } = asked
  await expectWritten(watched, asked)
  await story.expect(list, {
    check: lossCheck,
    expected: message('reason.everything-acknowledged', 'every {thing} acknowledged so far', { thing }),
    rows,
    look: async signal => {
      const { acknowledged, missing } = await workload.unlisted({ access: cluster.access, signal })
      return {
        value: missing,
        satisfied: acknowledged > 0 && missing.length === 0,
        observed:
          missing.length === 0
            ? message('reason.all-of-them', 'all {number}', { number: acknowledged })
            : `${missing.length} of ${acknowledged} are not listed, the first is ${missing[0]}`,
      }
    },
  })
}

/** Only waits for a write to be acknowledged. Use it while lists may still be stale. */
export async function expectWritten(
  { story, workload }: Omit<Watched, 'cluster'>,
  {
    title,
    thing,
    check = storedId('check', 'write-stall-within-limit'),
    within,
    rows,
  }: Omit<Acknowledging, 'list' | 'lossCheck'>,
): Promise<void> {
  await story.expect(title, {
    check,
    expected: message('reason.new-write-acknowledged', 'a new {thing} is acknowledged', {
      thing,
    }),
    within,
    rows,
    look: async signal => {
      await workload.acknowledgedOnce(signal).catch((cause: unknown) => {
        throw new Error(`no ${thing} was acknowledged`, { cause })
      })
      return { value: true, satisfied: true, observed: message('reason.acknowledged', 'acknowledged') }
    },
  })
}
