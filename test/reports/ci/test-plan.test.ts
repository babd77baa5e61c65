// JUnit, Allure and summary.md list a test plan's cases and numbered steps, also those that did not run.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TestResult } from 'allure-js-commons'
import { expect, test } from 'vitest'
import { writeReports } from '../../../reports/index.ts'
import { glossary } from '../literal.ts'
import { judgedLine, recordPlanRun, type LiteralCase } from '../test-plan/literal.ts'

const usualCases: LiteralCase[] = [
  { id: '5.9', steps: ['fault', 'attested'] },
  { id: '5.10', steps: ['fail', 'unreached'] },
  { id: '1', chosen: false },
]

async function written(pattern: string, cases = usualCases): Promise<string[]> {
  const folder = recordPlanRun(cases)
  await writeReports(folder, { glossary, allureReport: false })
  return globSync(join(folder, pattern)).map(file => readFileSync(file, 'utf8'))
}

test('JUnit', async () => {
  const [xml = ''] = await written('junit.xml')
  const tests = [...xml.matchAll(/<testcase name="(\d[^"]*)".*\n *(?:<(failure|error|skipped))?/g)]
  expect(tests.map(([, name, result = 'passed']) => `${name}, ${result}`)).toMatchInlineSnapshot(`
    [
      "5.9 step 1: Action 1, passed",
      "5.9 step 2: Action 2, passed",
      "5.9 Title of 5.9, passed",
      "5.10 step 1: Action 1, failure",
      "5.10 step 2: Action 2, skipped",
      "5.10 Title of 5.10, failure",
      "1 step 1: Action 1, skipped",
      "1 Title of 1, skipped",
    ]
  `)
  expect(xml).toContain(`observed: b is a standby\nevidence/status.txt\n 40  ${judgedLine}</failure>`)
  expect(xml).toContain('Both green\nAttested by A. Rossi, not measured</system-out>')
})

test('Allure', async () => {
  const results = (await written('allure-results/*-result.json')).map(text => JSON.parse(text) as TestResult)
  const lines = results.map(({ labels, status, steps }) =>
    [
      `${labels.find(({ name }) => name === 'suite')?.value} ${status}`,
      ...steps.map(step => `${step.name} ${step.status}`),
    ].join('; '),
  )
  expect(lines.toSorted()).toMatchInlineSnapshot(`
    [
      "1 of 3: 5.9 passed; 1. Action 1 passed; 2. Action 2 (attested) passed; verdict passed",
      "2 of 3: 5.10 failed; 1. Action 1 failed; 2. Action 2 skipped; verdict failed",
      "3 of 3: 1 skipped; 1. Action 1 skipped",
    ]
  `)
})

test.for(['junit.xml', 'allure-results/*-result.json'])('%s names what does not apply to a case', async pattern => {
  const inapplicable = [{ check: 'login-survives', why: 'no logins' }]
  const [text] = await written(pattern, [{ id: '1', begin: { inapplicable } }])
  expect(text).toMatch(/not tested: login sessions .*no logins/)
})

test('the summary', async () => {
  expect((await written('summary.md'))[0]).toMatchInlineSnapshot(`
    "## ❌ HA acceptance on lab

    Tested: SSM On-Prem, version not reported, on a twin, simulated in containers. The real product was not tested.

    **3 cases: 1 passed, 1 failed, 1 not run**

    This run: FAILED: 1 check failed, 1 inconclusive, 2 passed

    Requirements verified: 0 of 1

    | Result | Case | Longest outage | Acknowledged writes lost |
    | --- | --- | --- | --- |
    | ✅ PASSED, with attested steps | 5.9 Title of 5.9 | 4.31 s (limit 30 s) | not measured |
    | ❌ FAILED | 5.10 Title of 5.10 | not measured | not measured |
    | ➖ NOT RUN | 1 Title of 1 | not measured | not measured |

    ### What did not pass

    - 5.10: Step 1 failed: Action 1
    - 1: It was not selected

    If a failure is a known weakness, add it with a reason to the file of \`--expected-failures\`:

        - { case: "5.10", step: 1, check: scenario-steps, reason: "" }

    To run it again:

        npx haywire run ssm/power-loss --target lab
    "
  `)
})
