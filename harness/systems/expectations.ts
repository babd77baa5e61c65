// What the expectations of all systems have in common. One of them is whole: what clients ask for is acknowledged again,
// and all that ever was is listed.
import type { Cluster } from '../cluster.ts'
import type { Duration } from '../time/duration.ts'
import { message } from '../message.ts'
import type { Story } from '../steps/story.ts'
import type { Load } from './system.ts'

/** Each expectation has its usual limit, for when none is named. */
export interface ExpectOptions {
  /** acceptance rows that it proves */
  rows?: string[]
  /** what the target has to have for it: without that nothing is asserted */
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
  /** what clients make: `account` */
  thing: string
  /** where all of them are listed: `the list of accounts at the VIP` */
  list: string
  /** the check that speaks for the list */
  lossCheck: string
  /** the check that speaks for the answer, where nothing is broken that clients could wait for */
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
    expected: message('reason.everything-acknowledged', 'every {thing} that was acknowledged until now', { thing }),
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

/** The first half of it, where no list can be trusted yet. */
export async function expectWritten(
  { story, workload }: Omit<Watched, 'cluster'>,
  { title, thing, check = 'writes-stall-shorter-than-bound', within, rows }: Omit<Acknowledging, 'list' | 'lossCheck'>,
): Promise<void> {
  await story.expect(title, {
    check,
    expected: message('reason.new-write-acknowledged', '{article} {thing} asked for now is acknowledged', {
      article: /^[aeiou]/.test(thing) ? 'an' : 'a',
      thing,
    }),
    within,
    rows,
    look: async signal => {
      await workload.acknowledgedOnce(signal)
      return { value: true, satisfied: true, observed: message('reason.acknowledged', 'acknowledged') }
    },
  })
}
