// Actions and assertions for synchronizing accounts with Cisco Software Central.
import { quote } from '../../../../access.ts'
import { say, shows, unlike, type Partially } from '../../../../scenario/steps/matching.ts'
import { message } from '../../../../message.ts'
import { eventually } from '../../../../time/eventually.ts'
import type { ExpectOptions } from '../../../shared/expectations.ts'
import { pageTitle } from '../../../../scenario/titles.ts'
import { timeoutsFor } from '../../limits.ts'
import {
  readSchedules,
  readSynchronizations,
  schedule,
  schedules,
  synchronization,
  synchronize,
  timeOf,
  type Synchronization,
} from '../../access/pages/synchronization.ts'
import type { TargetProduct } from '../../target.ts'
import { Certificates } from './certificates.ts'
import { check, rowOf, showsRow, usageOf } from './shown.ts'

/** The time of an account's last successful synchronization, and how many it has had. */
export interface Synchronized {
  last: string
  times: number
}

/** Days from a synchronization until the next is due (SSM-07). */
const dueDays = 30
const dayMs = 86_400_000
export const dueMs = dueDays * dayMs
const minuteMs = 60_000

export class Synchronizations extends Certificates {
  /** Starts a synchronization in the GUI without waiting for it. */
  async synchronize(account: string): Promise<void> {
    await this.parts.story.step(
      message('step.synchronize-with-cisco-software-central', 'synchronize {account} with Cisco Software Central', {
        account,
      }),
      () =>
        this.parts.gui.on(
          synchronization,
          (reader, signal) => synchronize(reader, account, signal),
          this.parts.story.signal,
        ),
    )
  }

  /** Waits for an account's first synchronization, as a preparation. It asserts nothing. */
  async untilSynchronized(account: string): Promise<void> {
    const { story, gui, target } = this.parts
    const title = message('step.until-synchronized', 'wait until {account} is synchronized', { account })
    await story.step(title, async () => {
      if (story.dryRun) return
      await eventually(
        title,
        async signal =>
          showsRow(await gui.read(synchronization, readSynchronizations, signal), account, {
            alert: 'Synchronization Successful',
          }),
        { within: timeoutsFor(target).page, every: '500ms', signal: story.signal },
      )
    })
  }

  async schedule(account: string, everyDays: number, next: Date): Promise<void> {
    await this.parts.story.step(
      message(
        'step.schedule-synchronization-every-days',
        'schedule the synchronization of {account} every {number} days',
        { account, number: everyDays },
      ),
      () =>
        this.parts.gui.on(
          schedules,
          (reader, signal) => schedule(reader, { account, everyDays, next }, signal),
          this.parts.story.signal,
        ),
    )
  }

  /** After the first run, expects the next one to be due `everyDays` after `first`. */
  async expectSchedule(account: string, everyDays: number, first: Date, wait: ExpectOptions = {}): Promise<void> {
    const next = Math.floor(first.getTime() / 1000) * 1000 + everyDays * dayMs
    await this.expectPage(
      pageTitle('Synchronization, Schedules'),
      schedules,
      readSchedules,
      listed => {
        const row = rowOf(listed, account)
        return {
          value: row,
          satisfied: row?.frequency === `every ${everyDays} days` && timeOf(row.next) === next,
          observed: row ? `${row.frequency}, next ${row.next}` : `${account} is not listed`,
        }
      },
      `${account}: every ${everyDays} days, next ${new Date(next).toISOString()}`,
      wait,
    )
  }

  /**
   * Expects an interrupted synchronization to be rescheduled: later than `after`, and within `withinMinutes` from now.
   */
  async expectDueAgain(
    account: string,
    { after, withinMinutes, ...wait }: ExpectOptions & { after: Date; withinMinutes: number },
  ): Promise<void> {
    await this.expectPage(
      pageTitle('Synchronization, Schedules'),
      schedules,
      readSchedules,
      listed => {
        const row = rowOf(listed, account)
        return {
          value: row,
          satisfied:
            row !== undefined &&
            timeOf(row.next) > after.getTime() &&
            timeOf(row.next) <= Date.now() + withinMinutes * minuteMs,
          observed: row ? `next ${row.next}` : `${account} is not listed`,
        }
      },
      `${account}: again after ${after.toISOString()}, at most ${withinMinutes} minutes from now`,
      wait,
    )
  }

  /**
   * Expects a successful synchronization newer than `after`, due again in 30 days, with the same time at Cisco Software
   * Central. With `once`, expects exactly one since `after`.
   */
  async expectSynchronized(
    account: string,
    { after, once = false, ...wait }: ExpectOptions & { after?: Synchronized | undefined; once?: boolean } = {},
  ): Promise<Synchronized | undefined> {
    return this.parts.story.expect(pageTitle('Synchronization'), {
      check,
      expected:
        `${account}: Synchronization Successful${after ? `, more than ${after.times} in total` : ''}, ` +
        `due ${dueDays} days later, and the same time at Cisco Software Central`,
      every: '500ms',
      ...wait,
      look: async signal => {
        const row = rowOf(await this.parts.gui.read(synchronization, readSynchronizations, signal), account)
        if (row?.alert !== 'Synchronization Successful')
          return unlike(undefined, `${account}: ${row ? `${row.last}, ${row.alert || 'no alert'}` : 'not listed'}`)
        const observed = `${account}: ${row.last}, due ${row.due}, ${row.alert}`
        if (timeOf(row.due) - timeOf(row.last) !== dueMs)
          return unlike(undefined, `${observed}: not ${dueDays} days apart`)
        const central = (await this.parts.around.centralAccounts(signal)).find(each => each.account === account)
        if (!central || Date.parse(central.synchronized_at) !== timeOf(row.last))
          return unlike(
            undefined,
            `${observed}; but Cisco Software Central ` +
              (central ? `reports ${central.synchronized_at}` : 'has no such account'),
          )
        const found = { last: row.last, times: central.synchronizations }
        if (after && found.times <= after.times)
          return unlike(undefined, `${observed}; Cisco Software Central has seen ${found.times}, no more than before`)
        if (after && once && found.times > after.times + 1)
          return unlike(undefined, `${observed}; Cisco Software Central has seen ${found.times - after.times} since`)
        return {
          value: found,
          satisfied: true,
          observed: `${observed}; Cisco Software Central agrees, and counts it as number ${found.times}`,
        }
      },
    })
  }

  /** Expects the last synchronization to have reported these products and their total usage. */
  async expectCentralKnows(account: string, products: TargetProduct[], wait: ExpectOptions = {}): Promise<void> {
    const expected = { usage: usageOf(products), instances: products.map(({ name }) => ({ name })) }
    await this.parts.story.expect(
      message(
        'step.cisco-software-central-knows-instances',
        'Cisco Software Central has the instances and their usage',
      ),
      {
        check,
        expected: say(expected),
        ...wait,
        look: async signal => {
          const found = (await this.parts.around.centralAccounts(signal)).find(each => each.account === account)
          return found
            ? shows({ usage: found.usage, instances: found.instances }, expected)
            : unlike(undefined, 'no such account')
        },
      },
    )
  }

  /** Buys licences at Cisco Software Central. SSM learns of them at the next synchronization. */
  purchase(account: string, licence: string, count: number): Promise<void> {
    return this.parts.story.step(
      message('step.has-purchased', '{account} has purchased {number} of {licence}', {
        account,
        number: count,
        licence,
      }),
      async () => {
        await this.parts.around.central(
          `purchased ${[account, licence, String(count)].map(quote).join(' ')}`,
          this.parts.story.signal,
        )
      },
    )
  }

  /** Expects the account's row on the Synchronization page to match, without consulting Cisco Software Central. */
  async expectSynchronization(
    account: string,
    expected: Partially<Synchronization>,
    wait: ExpectOptions = {},
  ): Promise<void> {
    await this.expectPage(
      pageTitle('Synchronization'),
      synchronization,
      readSynchronizations,
      listed => showsRow(listed, account, expected),
      `${account}: ${say(expected)}`,
      wait,
    )
  }
}
