// The edges of the tolerances for records, logins and held calls.
import { expect, test } from 'vitest'
import { loginSurvives } from '../../../../harness/checks/availability/login-survives-or-ends.ts'
import { genericChecks } from '../../../../harness/systems/generic/checks/index.ts'
import { noStuckCalls } from '../../../../harness/systems/expressway/checks/no-stuck-calls.ts'
import { ssmChecks } from '../../../../harness/systems/ssm/checks/index.ts'
import { fault } from '../literal.ts'
import { applied, checkOf, create, held, judge, readBack, readRepeated, repeat, write } from '../operations.ts'

test('a write without an answer may be stored or not, but not on some replicas only', () => {
  const check = checkOf(genericChecks, 'no-acknowledged-record-lost')
  const verdict = (outcome: 'info' | 'ok', first: string[], second: string[]) =>
    applied(
      judge(
        check,
        write(1, 'a'),
        write(2, 'b', outcome),
        readBack(9, 'clients', ...first),
        readBack(10, 'n2', ...second),
      ),
    )
  expect(verdict('info', ['a'], ['a'])).toEqual(['pass', 'unanswered-write'])
  expect(verdict('info', ['a', 'b'], ['a', 'b'])).toEqual(['pass', 'unanswered-write'])
  expect(verdict('info', ['a', 'b'], ['a'])[0]).toBe('fail')
  expect(verdict('ok', ['a'], ['a'])).toEqual(['fail'])
})

test('a repeated write may be refused if an attempt without an answer has stored it', () => {
  const check = checkOf(genericChecks, 'failed-writes-work-when-repeated')
  const verdict = (first: 'info' | 'fail', ...stored: string[]) =>
    applied(
      judge(check, write(1, 'a', first), readBack(9, 'clients'), repeat(10, 'a', 'fail'), readRepeated(11, ...stored)),
    )
  expect(verdict('info', 'a')).toEqual(['pass', 'stored-without-answer'])
  expect(verdict('info')).toEqual(['fail'])
  expect(verdict('fail', 'a')).toEqual(['fail'])
})

test('an account may be missing from the list, but one on it may not differ', () => {
  const verdict = (...listed: (string | [string, string])[]) =>
    applied(
      judge(
        checkOf(ssmChecks, 'content-is-intact'),
        create(1, 'a', 'x'),
        create(2, 'b', 'y'),
        readBack(9, 'vip', ...listed),
        ...['primary-node', 'secondary-node'].map(node => readBack(9, node, ['a', 'x'], ['b', 'y'])),
      ),
    )
  expect(verdict(['a', 'x'], 'b')).toEqual(['pass', 'unlisted-account'])
  expect(verdict(['a', 'x'], ['b', ''])).toEqual(['fail'])
  expect(verdict('a', 'b')).toEqual(['unknown'])
})

test('a login may end with its lifetime, and no sooner', () => {
  const verdict = (lastsMs: number) =>
    applied(judge(loginSurvives, held('login', { lastsMs }, { state: 'ended', observed: 'ID.1001' })))
  expect(verdict(59_100)).toEqual(['pass', 'expired-login'])
  expect(verdict(59_200)).toEqual(['fail'])
})

test('a peer may list a call whose end it has not heard of, unless it has restarted', () => {
  const verdict = (confirmed: boolean, kind: string) =>
    applied(
      judge(
        noStuckCalls,
        held('call', { listed: true }, { wentOn: false, confirmed, listed: true }, 'e1'),
        fault(10, kind, kind, 'e1'),
      ),
    )
  expect(verdict(false, 'isolate')).toEqual(['pass', 'unheard-hang-up'])
  expect(verdict(true, 'isolate')).toEqual(['fail'])
  expect(verdict(false, 'power-off')).toEqual(['fail'])
})
