// A synchronization passes only if it succeeds. One that needs a Cisco login is left to the operator.
import { expect, test } from 'vitest'
import type { StepEvent } from '../../../../../../harness/history/history.ts'
import { Story } from '../../../../../../harness/scenario/steps/story.ts'
import { OwnAccount } from '../../../../../../harness/systems/ssm/expectations/licensing/own-account.ts'
import type { LicensingParts } from '../../../../../../harness/systems/ssm/expectations/licensing/shown.ts'
import { memoryTarget } from '../../../../../memory-cluster.ts'
import { untilEnd } from '../../../../../until-end.ts'

const earlier = '2021-Jun-20 18:39:00'
const successful = { name: 'Lab', last: '2021-Jun-21 08:00:00', alert: 'Synchronization Successful' }
const failed = { name: 'Lab', last: earlier, alert: 'Synchronization Failed' }
const assertion = { check: 'licensing-as-documented', rows: ['SSM-18'] }

test.each([
  ['the operator does it', async () => ({ outcome: 'pass', by: 'Ada', via: 'terminal' }) as const, 'pass'],
  ['nobody answers', () => Promise.reject(new Error('nobody answered')), 'unknown'],
  ['the run is unattended', undefined, 'unknown'],
])('SSM asks for a Cisco login, and %s', async (_, person, outcome) => {
  const before = { last: earlier, alert: successful.alert, started: false }
  expect(await lastStep([before, [successful]], person)).toMatchObject({ ...assertion, outcome })
})

test.each([
  ['a new failure is not made up for by a later success', successful.alert, 'fail'],
  ['an earlier failure may be shown until the synchronization ends', failed.alert, 'pass'],
])('%s', async (_, alert, outcome) => {
  const before = { last: earlier, alert, started: true }
  expect(await lastStep([before, [failed], [successful]])).toMatchObject({ ...assertion, outcome })
})

/** `windows` has the result of starting the synchronization, and then each reading of the list. */
async function lastStep(windows: unknown[], person?: ConstructorParameters<typeof Story>[0]['person']) {
  const steps: Partial<StepEvent>[] = []
  const history = { append: (step: StepEvent) => steps.push(step) } as never
  const story = new Story({ scenario: 'ssm/x', history, evidenceDir: '', signal: untilEnd(), without: [], person })
  const gui = { on: async () => windows.shift() }
  const target = { ...memoryTarget, licensing: { account: 'Lab', ciscoLogin: 'ask' } }
  const own = new OwnAccount({ target, story, gui } as unknown as LicensingParts)
  await own.expectSynchronizes({ rows: ['SSM-18'] }).catch(() => undefined)
  return steps.at(-1)
}
