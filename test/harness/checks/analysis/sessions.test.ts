// What was held across a fault: a login, a call, the disks of a VM.
import { describe, expect, test } from 'vitest'
import { loginSurvives, loginWorksOrEnds } from '../../../../harness/checks/availability/login-survives-or-ends.ts'
import { noStuckCalls } from '../../../../harness/systems/expressway/checks/no-stuck-calls.ts'
import { businessVmsKeepTheirDisks } from '../../../../harness/systems/zstack/checks/business-vms-keep-their-disks.ts'
import { viewOf } from '../literal.ts'
import { held, judge, said } from '../operations.ts'

describe('a login', () => {
  const never = 'unknown: the login was not checked again after the recovery'
  const worked = 'pass: the login from 1.1 s still worked at 60.1 s'
  test.each([
    ['works', worked, worked],
    [
      'ended',
      'pass: the login from 1.1 s had ended at 60.1 s, and a new one worked',
      'fail: expected the login from 1.1 s to survive; it had ended at 60.1 s (the answer; before any fault)',
    ],
    [
      'broken',
      'fail: expected the login from 1.1 s to work or to end cleanly; it failed at 60.1 s (the answer; before any fault)',
      'fail: expected the login from 1.1 s to work; it failed at 60.1 s (the answer; before any fault)',
    ],
    [undefined, never, never],
  ])('that is %s', (state, ...verdicts) => {
    const events = held('login', {}, state && { state, observed: 'the answer' })
    expect([loginWorksOrEnds, loginSurvives].map(check => said(judge(check, events)))).toEqual(verdicts)
  })

  test('that was never opened is unknown', () => {
    expect(said(judge(loginSurvives))).toBe('unknown: the login was not checked before the first fault')
  })
})

describe('a call', () => {
  test.each([
    [
      { wentOn: true, confirmed: true, listed: false },
      'pass: 1 of 1 calls lasted until they were hung up, and 1 were released',
    ],
    [
      { wentOn: false, confirmed: false, listed: false },
      'pass: 0 of 1 calls lasted until they were hung up, and 1 were released',
    ],
    [
      { wentOn: true, confirmed: true, listed: true },
      'fail: expected e1 to release its call, as it had confirmed the hang-up; it still listed it at 60.1 s',
    ],
    [undefined, 'unknown: the call through e1 was not checked again after the recovery'],
  ])('%j', (fate, verdict) => {
    expect(said(judge(noStuckCalls, held('call', { listed: true }, fate, 'e1')))).toBe(verdict)
  })

  test('is not checked if no console names a running call', () => {
    const view = viewOf({}, held('call', { listed: false }, { listed: false }, 'e1'))
    expect(noStuckCalls.unwatched?.(view)).toBe('before any fault, `xStatus Calls` did not list the call in progress')
  })
})

describe('the disks of a VM', () => {
  const web = (node: string, disks: Record<string, string>) => [{ uuid: 'u', name: 'web', node, disks }]
  const expected = 'expected web to keep its disks; on n2 at 60.1 s,'
  test.each([
    ['the same on another host', web('n2', { '/a': '1' }), 'pass: the same disks as before: web on n2'],
    ['overwritten', web('n2', { '/a': '2' }), `fail: ${expected} the first sector of /a has changed`],
    ['exchanged', web('n2', { '/b': '1' }), `fail: ${expected} it no longer has /a; ${expected} it has a new disk, /b`],
    ['that were not read again', [], 'unknown: the disks of no business VM could be read at the end'],
  ])('%s', (_, after, verdict) => {
    expect(said(judge(businessVmsKeepTheirDisks, held('vm-disks', web('n1', { '/a': '1' }), after)))).toBe(verdict)
  })

  test('are not checked if none is a file', () => {
    expect(businessVmsKeepTheirDisks.unwatched?.(viewOf({}, held('vm-disks', web('n1', {}), [])))).toBe(
      'before the first fault, no running business VM had a file-backed disk',
    )
  })
})
