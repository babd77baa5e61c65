// Reports show a user's fault and check from the history alone, as text.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { ChangeBuilder } from '../../../reports/dashboard/change-builder.ts'
import { Exhibits } from '../../../reports/evidence.ts'
import { htmlReport } from '../../../reports/html/report.ts'
import { junitXml } from '../../../reports/ci/junit.ts'
import { begin, ended, fault, glossary, report, temporaryFolder, verdict } from '../../reports/literal.ts'

const customChecks = [{ name: 'mine', statement: 'The <b>page</b> is served.' }]
const events = [
  ...begin.map(event => (event.type === 'scenario' ? { ...event, promises: ['mine'], customChecks } : event)),
  { ...fault(100, 'requested', 'break a'), fault: 'break-it', description: 'Breaks <i>it</i>.' },
  ended,
  verdict('mine', 'fail', 'a answered 503'),
] as HistoryEvent[]

test('the report describes both', () => {
  const page = htmlReport(report(events, 'fail'), new Exhibits(temporaryFolder()))
  expect(page).toContain('The &lt;b&gt;page&lt;/b&gt; is served.')
  expect(page).toContain('<dt>break-it</dt><dd>Breaks &lt;i&gt;it&lt;/i&gt;.</dd>')
})

test('JUnit has the check as a failed test case', () => {
  expect(junitXml(report(events, 'fail'))).toMatch(
    /<failure[^>]*>The &lt;b&gt;page&lt;\/b&gt; is served.\na answered 503/,
  )
})

test('the dashboard shows the verdict with its description', () => {
  const story = new ChangeBuilder(system => glossary.systems[system], { outages: () => [], made: () => [] })
  expect(story.take(events).filter(({ of }) => of === 'verdict')).toMatchObject([
    { check: 'mine', statement: 'The <b>page</b> is served.', verdict: 'fail', why: 'a answered 503' },
  ])
})
