// summary.md and metrics.prom state a run's verdict and figures, and nothing that was not measured.
import { marked } from 'marked'
import { describe, expect, test } from 'vitest'
import { glossary } from '../../../app/run/glossary.ts'
import { prometheusText } from '../../../reports/ci/metrics.ts'
import { markdownSummary } from '../../../reports/ci/summary.ts'
import { reportOf } from '../../../reports/model.ts'
import { concluded, type JudgedRun } from '../../../reports/verdict/conclusion.ts'
import { openRun } from '../../../reports/verdict/open-run.ts'
import { begin } from '../literal.ts'
import { recordRun, type Happened } from '../verdict/runs.ts'

const runOf = (happened: Happened): JudgedRun => openRun(recordRun(happened), glossary()).run
const passedAndFailed = (): JudgedRun =>
  concluded(
    [
      { path: '.', run: runOf({}) },
      { path: 'retakes/1', run: runOf({ id: 'ssm/loses', found: [17] }) },
    ],
    { askedByName: false },
  )

describe('the summary', () => {
  const summaryOf = (run: JudgedRun): string => markdownSummary(run, reportOf(begin, run, glossary()))

  test('lists failures first, with their reasons', () => {
    expect(summaryOf(passedAndFailed())).toMatchInlineSnapshot(`
      "## ❌ Haywire on literal

      Tested: SSM On-Prem, version not reported, on a twin, simulated in containers. The real product was not tested.

      FAILED: 1 check failed, 3 passed

      Requirements verified: 0 of 56

      | Result | Scenario | Longest outage | Acknowledged writes lost |
      | --- | --- | --- | --- |
      | ❌ FAILED | a partition loses nothing (ssm/loses) | 4.00 s (limit 30 s) | 1 of 2 accounts |
      | ✅ PASSED | a partition loses nothing (ssm/cut) | 4.00 s (limit 30 s) | 0 of 2 accounts |

      ### Why it did not pass

      - ssm/loses: No data loss: expected every acknowledged account; 1 of 2 lost: 18 (acknowledged at 18 s by primary-node, 5.9 s after cut on primary-node was proven healed at 12.1 s); read back through vip at 19 s, primary-node at 19 s, secondary-node at 19 s

      If a failure is a known weakness, add it with a reason to the file of \`--expected-failures\`:

          - { scenario: ssm/loses, check: no-data-loss, reason: "" }

      To run it again:

          again
      "
    `)
  })

  test('shows text from nodes as text', () => {
    const why = '# <img src=x> | **b** [a](b) `c` \u001B[31m&amp;'
    const html = marked.parse(summaryOf({ ...runOf({ found: [17] }), reasons: [{ why }] }), {
      async: false,
    })
    expect(html).toContain('<li># &lt;img src=x&gt; | **b** [a](b) `c` &amp;amp;</li>')
  })
})

describe('the metrics', () => {
  const samplesOf = (run: JudgedRun): string[] => prometheusText(run, 'literal').match(/^haywire.*/gm) ?? []

  test('have the outage and the data loss of each scenario', () => {
    expect(samplesOf(passedAndFailed()).join('\n')).toMatchInlineSnapshot(`
      "haywire_run_exit_code{target="literal"} 1
      haywire_run_start_timestamp_seconds{target="literal"} 1795184708
      haywire_scenarios_left{target="literal"} 0
      haywire_checks{target="literal",result="passed"} 3
      haywire_checks{target="literal",result="failed"} 1
      haywire_checks{target="literal",result="inconclusive"} 0
      haywire_checks{target="literal",result="not_checked"} 0
      haywire_scenario_passed{target="literal",scenario="ssm/cut"} 1
      haywire_scenario_passed{target="literal",scenario="ssm/loses"} 0
      haywire_outage_seconds{target="literal",scenario="ssm/cut",fault="cut"} 4
      haywire_outage_seconds{target="literal",scenario="ssm/loses",fault="cut"} 4
      haywire_outage_error_seconds{target="literal",scenario="ssm/cut",fault="cut"} 0.01
      haywire_outage_error_seconds{target="literal",scenario="ssm/loses",fault="cut"} 0.01
      haywire_outage_limit_seconds{target="literal",scenario="ssm/cut",fault="cut"} 30
      haywire_outage_limit_seconds{target="literal",scenario="ssm/loses",fault="cut"} 30
      haywire_acknowledged_writes{target="literal",scenario="ssm/cut",kind="account"} 2
      haywire_acknowledged_writes{target="literal",scenario="ssm/loses",kind="account"} 2
      haywire_lost_writes{target="literal",scenario="ssm/cut",kind="account"} 0
      haywire_lost_writes{target="literal",scenario="ssm/loses",kind="account"} 1
      haywire_data_loss_seconds{target="literal",scenario="ssm/cut",kind="account"} 0"
    `)
  })

  test('have no sample for writes that were not read back, or for a limit that nobody set', () => {
    expect(prometheusText(runOf({ found: null }), 'literal')).not.toMatch(/lost_writes|data_loss/)
    expect(prometheusText(runOf({ sparse: true }), 'literal')).not.toMatch(/limit_seconds|_writes/)
  })

  test('have one sample for a repeated fault, and escape their labels', () => {
    const run = runOf({})
    const convergences = [1500, null, 900].map(ms => ({ scenario: 'a"\\', fault: 'cut', node: 'a', ms, boundMs: 1 }))
    expect(samplesOf({ ...run, convergences }).filter(line => line.includes('recovery'))).toEqual([
      String.raw`haywire_recovery_seconds{target="literal",scenario="a\"\\",fault="cut"} +Inf`,
    ])
  })
})
