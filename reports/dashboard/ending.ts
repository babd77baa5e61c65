// The dashboard's final result for a run: the decision that the run's acceptance report would have.
import { resolve } from 'node:path'
import type { RemarkEvent } from '../../harness/history/history.ts'
import type { ReportWording } from '../acceptance/report.ts'
import { findingLine } from '../acceptance/findings.ts'
import { leadingRecoveryTime, lostDataIn, resultOn } from '../acceptance/objectives.ts'
import { countingIn, testedIn, type AcceptanceRun } from '../acceptance/runs.ts'
import { openIssuesIn, acceptanceDecisionOf, countingChecks, refuses } from '../acceptance/decision.ts'
import type { Glossary } from '../glossary.ts'
import { runsUpTo } from '../test-plan/open-plan.ts'
import { planResultsOf, countedResult, type CaseResults } from '../test-plan/results.ts'
import { caseName } from '../test-plan/words.ts'
import { mayBeRerun, type JudgedRun } from '../verdict/conclusion.ts'
import type { Opening } from '../verdict/open-run.ts'
import { gravestEnding } from '../verdict/overall.ts'
import { lacking } from '../verdict/scope.ts'
import type { CaseLine, EndChange } from './change.ts'

export class RunEnd {
  /** with its reruns */
  readonly run: JudgedRun
  /** of the folder's own history, which is the one that the dashboard plays */
  readonly own: JudgedRun
  readonly #parts: AcceptanceRun[]

  constructor(runDir: string, glossary: Glossary, opening: Opening) {
    this.#parts = runsUpTo(runDir, glossary, opening)
    const first = this.#parts.find(({ folder }) => folder === resolve(runDir)) as AcceptanceRun
    this.own = first.judged
    this.run = first.concluded ?? first.judged
  }

  /** Its reruns, and the runs that it resumes. */
  get others(): AcceptanceRun[] {
    return this.#parts.filter(({ judged }) => judged !== this.own)
  }

  /** An issue that is raised after the run may change the decision. */
  add(remark: RemarkEvent): void {
    this.#parts[0]?.remarks.push(remark)
  }

  change(words: ReportWording): EndChange {
    const parts = this.#parts
    const tested = testedIn(parts)
    const counting = countingIn(tested).map(({ scenario }) => scenario)
    const shown = leadingRecoveryTime(counting)
    const { decision, findings, scope } = acceptanceDecisionOf(tested, parts, openIssuesIn(parts, {}))
    const { passed, failed, undecided, notChecked } = scope
    const plan = planResultsOf(parts)
    const spoiled = this.run.scenarios.filter(mayBeRerun)
    const spoiledCases =
      plan?.cases.filter(one => one.result !== 'pass' && spoiled.some(({ id }) => id === one.decisive?.scenario.id)) ??
      []
    const names = [...spoiled.map(({ title }) => title), ...spoiledCases.map(caseName)]
    const ofHost = findings.filter(({ kind, about }) => kind === 'not proven' && names.includes(about))
    // The probes' figures mean nothing to an audience.
    const why = words.t('host-of-tests-was-too-busy')
    return {
      of: 'end',
      // A case may have failed in a run that this one resumes.
      ending: gravestEnding([
        this.run.verdict,
        plan?.cases.some(one => countedResult(one) === 'fail') ? 'fail' : 'pass',
      ]),
      decision,
      spoiled: ofHost.length > 0 && failed === 0 && findings.filter(refuses).every(one => ofHost.includes(one)),
      vetoed: findings.some(({ severity }) => severity === 'blocking'),
      checks: { passed, failed, undecided, notChecked: lacking(notChecked).length },
      // A cause may quote a command or an exit code, which mean nothing to an audience.
      reasons: findings.map(finding => {
        const shortfall = finding.shortfall && { ...finding.shortfall, causes: [] }
        return findingLine({ ...finding, shortfall, ...(ofHost.includes(finding) && { why }) }, words)
      }),
      outage: shown && { ms: shown.outage.ms, limitMs: shown.outage.boundMs, result: shown.result },
      plan: plan && {
        title: plan.title,
        cases: plan.cases.map(one => caseLine(spoiledCases.includes(one) ? { ...one, reasons: [why] } : one, words)),
      },
      data: lostDataIn(counting),
      splitBrain: resultOn('split brain', countingChecks(tested, parts)),
      scenarios: this.run.scenarios.map(({ title, verdict, why }) => ({ title, ending: verdict, why })),
    }
  }
}

function caseLine(one: CaseResults, { translate, translateReason }: ReportWording): CaseLine {
  return {
    name: caseName(one),
    result: one.result,
    attested: one.attested,
    reasons: one.reasons.map(translate),
    steps: one.steps.map(({ number, title, result, expected, observed, attested }) => ({
      name: `${number}. ${translate(title)}`,
      result,
      expected: expected.map(translateReason),
      observed: observed.map(translateReason),
      attestedBy: attested?.by,
    })),
  }
}
