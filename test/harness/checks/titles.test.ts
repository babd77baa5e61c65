// Every check has a short name for summaries and reports.
import { expect, test } from 'vitest'
import { checkTitle, customChecksIn, pass } from '../../../harness/check.ts'
import { defineCheck } from '../../../harness/custom/define-check.ts'
import type { ScenarioEvent } from '../../../harness/history/history.ts'
import { knownChecks } from '../../../harness/systems/checks.ts'
import { systems } from '../../../harness/systems/index.ts'

test.each(Object.entries(systems))('each check of %s has a short name that no other has', (_system, { checks }) => {
  expect(checks.filter(({ title = '' }) => !/^[A-Z].{3,38}[^.]$/.test(title)).map(({ name }) => name)).toEqual([])
  expect(new Set(checks.map(({ title }) => title)).size).toBe(checks.length)
})

test('a check has the same short name in every system', () => {
  const all = Object.values(systems).flatMap(({ checks }) => checks)
  expect(new Set(all.map(({ name, title }) => `${name}: ${title}`)).size).toBe(knownChecks.length)
})

test('the short name of a custom check defaults to its id as words', () => {
  const definition = { name: 'page-is-unchanged', description: 'The page is unchanged.', judge: () => pass('it is') }
  expect(checkTitle(defineCheck(definition))).toBe('Page is unchanged')
  expect(checkTitle(defineCheck({ ...definition, title: 'Same page' }))).toBe('Same page')
  expect(() => defineCheck({ ...definition, title: '' })).toThrow(/title/)
})

test('the short name of a custom check is read from the history, if it is there', () => {
  const customChecks = [
    { name: 'page-is-unchanged', title: 'Same page', statement: 'The page is unchanged.' },
    { name: 'no-error-page', statement: 'The status is 200.' },
  ]
  const begin: ScenarioEvent = { t: 0, type: 'scenario', phase: 'begin', scenario: 'any/own', customChecks }
  expect(customChecksIn({ begin }).map(checkTitle)).toEqual(['Same page', 'No error page'])
})
