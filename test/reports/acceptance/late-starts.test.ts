// An outage that counts from a later event is named as such, even if it is not the longest.
import { expect, test } from 'vitest'
import { sayLateStarts } from '../../../reports/acceptance/late-starts.ts'
import type { ReportWording } from '../../../reports/acceptance/report.ts'
import { faultIn, spreads } from '../../../reports/trends/spread.ts'
import { recordPlanRun, resultsIn } from '../test-plan/literal.ts'

const countedFrom = 'quorum was back'

test('the pages to sign have one note for each event', () => {
  const { scenario } = resultsIn([recordPlanRun([{ id: '1', steps: ['fault'] }])]).cases[0].attempts[0]
  const words = { t: (_, values) => String(values?.what), translate: text => text } as ReportWording
  expect(sayLateStarts([scenario], words)).toEqual([])
  scenario.outages.push({ ...scenario.outages[0], ms: 1, countedFrom })
  expect(sayLateStarts([scenario, scenario], words)).toEqual([countedFrom])
})

test('repeated runs keep one row, which names the event', () => {
  const outage = { fault: 'power-off', ms: 1 }
  expect(spreads([[outage], [{ ...outage, countedFrom }]], faultIn)).toMatchObject([
    { title: 'power-off, counted from when quorum was back', runs: 2 },
  ])
})
