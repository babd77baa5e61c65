// A check that the target file rules out is not judged, is reported with its reason, and satisfies --strict.
import { expect, test } from 'vitest'
import { checksOn } from '../../../app/catalogue/capabilities.ts'
import { readTargetText } from '../../../app/targets/target-file.ts'
import { scopeSection } from '../../../reports/html/scope.ts'
import { leavesOut, sayScope } from '../../../reports/verdict/scope.ts'
import { notTestedLines } from '../../../reports/verdict/untested.ts'
import { begin, ended, judged, run, verdict } from '../../reports/literal.ts'

const head = `name: lab
system: described
nodes: [{ container: a }, { container: b }]
endpoints: { web: 'http://NODE/' }`
const targetWith = entry => readTargetText(Buffer.from(`${head}\nnotApplicable: { ${entry} }`), 'lab.yaml')

test('only the named check is left out', () => {
  const promises = ['outage-shorter-than-bound', 'recovery-interrupts-nobody']
  expect(checksOn(targetWith('recovery-interrupts-nobody: by design'), { promises })).toEqual([promises[0]])
})

test.each([
  ['login-survive: no logins', 'is not the id of a check'],
  ["login-survives: ' '", 'must give the reason'],
  ['every-fault-proven-and-healed: trust us', 'always applies'],
])('%s is refused', (entry, message) => {
  expect(() => targetWith(entry)).toThrow(message)
})

test('--strict accepts it, but not another check that was left out', () => {
  const scopeWith = (...checks) => {
    const target = { ...begin[0].target, notApplicable: { 'login-survives': 'no logins' } }
    const unseen = checks.map(check => ({ check, why: 'no command' }))
    const events = [{ ...begin[0], target }, { ...begin[1], unseen }, ended, verdict('views-agree', 'pass', '')]
    return judged(events, run('pass')).scope
  }
  const scope = scopeWith('login-survives')
  expect(sayScope(scope)).toBe('1 check passed')
  expect(notTestedLines(scope, [])).toEqual(['not tested: login sessions (not applicable: no logins)'])
  expect(JSON.stringify(scopeSection(scope))).toContain('not applicable: no logins')
  expect([scope, scopeWith('login-survives', 'linearizable')].map(leavesOut)).toEqual([false, true])
})

test.each(['survivors-answer', 'views-agree'])('--strict accepts an unread fault, with %s judged', passed => {
  const unwatched = 'not read during power-off on a'
  const step = { t: 1, type: 'step', step: 'a', phase: 'end', title: 'a step', check: 'survivors-answer', unwatched }
  const events = [...begin, { ...step, notApplicable: true }, ended, verdict(passed, 'pass', '')]
  const { scope } = judged(events, run('pass'))
  expect(JSON.stringify(scopeSection(scope))).toContain(unwatched)
  expect(leavesOut(scope)).toBe(false)
})
