// A synchronization that needs a Cisco login is left to the operator, and is never a pass without one.
import { expect, test } from 'vitest'
import type { StepEvent } from '../../../../../../harness/history/history.ts'
import { Story } from '../../../../../../harness/scenario/steps/story.ts'
import { OwnAccount } from '../../../../../../harness/systems/ssm/expectations/licensing/own-account.ts'
import type { LicensingParts } from '../../../../../../harness/systems/ssm/expectations/licensing/shown.ts'
import { memoryTarget } from '../../../../../memory-cluster.ts'
import { untilEnd } from '../../../../../until-end.ts'

test.each([
  ['the operator does it', async () => ({ outcome: 'pass', by: 'Ada', via: 'terminal' }) as const, 'pass'],
  ['nobody answers', () => Promise.reject(new Error('nobody answered')), 'unknown'],
  ['the run is unattended', undefined, 'unknown'],
])('SSM asks for a Cisco login, and %s', async (_, person, outcome) => {
  const steps: Partial<StepEvent>[] = []
  const history = { append: (step: StepEvent) => steps.push(step) } as never
  const story = new Story({ scenario: 'ssm/x', history, evidenceDir: '', signal: untilEnd(), without: [], person })
  // The form for the login, and then the list.
  const windows = [
    { last: '2021-Jun-20 18:39:00', started: false },
    [{ name: 'Lab', last: '2021-Jun-21 08:00:00', alert: 'Synchronization Successful' }],
  ]
  const gui = { on: async () => windows.shift() }
  const target = { ...memoryTarget, licensing: { account: 'Lab', ciscoLogin: 'ask' } }
  const own = new OwnAccount({ target, story, gui } as unknown as LicensingParts)
  await own.expectSynchronizes({ rows: ['SSM-18'] }).catch(() => undefined)
  expect(steps.at(-1)).toMatchObject({ check: 'licensing-as-documented', rows: ['SSM-18'], outcome })
})
