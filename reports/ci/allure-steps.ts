// The steps of one Allure test: a scenario's stages or a case's numbered steps, and then its checks.
import { Stage, Status, type Attachment, type StepResult } from 'allure-js-commons'
import { worst } from '../../harness/check.ts'
import type { Evidence, Outcome } from '../../harness/history/history.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import type { ScenarioReport, StepReport } from '../model.ts'
import { withPlainIds } from '../plain-ids.ts'
import { oneLine, plain } from '../redact.ts'
import type { Ending } from '../run-file.ts'
import { sayStage, stageNames } from '../say.ts'
import type { StepResults } from '../test-plan/steps.ts'
import { sayAttested } from '../test-plan/words.ts'
import { sayCheck } from '../verdict/check-titles.ts'
import { endingOf } from './case-entries.ts'
import type { Counting } from './run-entries.ts'

export const statusOf: Record<Ending, Status> = {
  pass: Status.PASSED,
  fail: Status.FAILED,
  inconclusive: Status.BROKEN,
  unfit: Status.BROKEN,
  unhealed: Status.BROKEN,
  interrupted: Status.BROKEN,
  skipped: Status.SKIPPED,
}
const statusOfOutcome: Record<Outcome, Status> = { pass: Status.PASSED, fail: Status.FAILED, unknown: Status.BROKEN }

export interface RunAccess {
  /** the Unix time of a moment in the run, in ms */
  at: (t: number) => number
  attach: (evidence: Evidence) => Attachment[]
  judgedLines: (evidence: Evidence) => string[]
}

export function allureSteps({ scenario, planCase }: Counting, run: RunAccess): StepResult[] {
  const { at } = run
  const steps = planCase?.steps.length
    ? planCase.steps.map(one => numberedStep(one, scenario, run))
    : scenario.stages.map(stage => ({
        ...step(sayStage(stage.stage), stage.outcome, at(stage.from), at(stage.to)),
        steps: stage.steps.map(one => stepOf(one, run)),
      }))
  return [...steps, ...judgement(scenario, at)]
}

function numberedStep(one: StepResults, scenario: ScenarioReport, run: RunAccess): StepResult {
  const { number, title, result, expected, observed, attested, evidence, parts, from = scenario.to, to = from } = one
  const texts = { expected, observed, 'judged line': evidence.flatMap(run.judgedLines) }
  return {
    ...step(`${number}. ${title}${attested ? ' (attested)' : ''}`, undefined, run.at(from), run.at(to)),
    status: statusOf[endingOf[result]],
    parameters: Object.entries(texts).flatMap(([name, all]) => all.map(text => ({ name, value: oneLine(text) }))),
    steps: parts.map(part => stepOf(part, run)),
  }
}

function step(name: string, outcome: Outcome | undefined, start: number, stop: number): StepResult {
  return {
    name: oneLine(name),
    status: outcome === undefined ? Status.PASSED : statusOfOutcome[outcome],
    statusDetails: {},
    stage: Stage.FINISHED,
    steps: [],
    attachments: [],
    parameters: [],
    start,
    stop,
  }
}

function stepOf(one: StepReport, { at, attach }: RunAccess): StepResult {
  const outcome = one.outcome ?? (one.to === undefined ? 'unknown' : undefined)
  const observed = plain(one.observed ?? (one.to === undefined ? 'never ended' : ''))
  return {
    ...step(one.title, outcome, at(one.from), at(one.to ?? one.from)),
    ...(outcome === undefined || outcome === 'pass' ? {} : { statusDetails: { message: observed } }),
    parameters: [
      ...(one.expected === undefined ? [] : [{ name: 'expected', value: oneLine(one.expected) }]),
      ...(observed === '' ? [] : [{ name: 'observed', value: oneLine(observed).slice(0, 1000) }]),
      ...(one.attested ? [{ name: 'attested', value: oneLine(sayAttested(one.attested)) }] : []),
      ...(one.check === undefined ? [] : [{ name: 'check', value: displayId('check', one.check) }]),
      ...(one.rows.length === 0 ? [] : [{ name: 'requirements', value: one.rows.join(' ') }]),
    ],
    attachments: one.evidence.flatMap(attach),
  }
}

function judgement(scenario: ScenarioReport, at: (t: number) => number): StepResult[] {
  if (scenario.checks.length === 0) return []
  return [
    {
      ...step(stageNames.judge, worst(scenario.checks.map(({ verdict }) => verdict)), at(scenario.to), at(scenario.to)),
      steps: scenario.checks.map(check => ({
        ...step(
          sayCheck({ check: displayId('check', check.name), title: check.title }),
          check.verdict,
          at(scenario.to),
          at(scenario.to),
        ),
        statusDetails: { message: plain(withPlainIds(check.why)) },
        parameters: [
          ...(check.statement ? [{ name: 'statement', value: check.statement }] : []),
          { name: 'why', value: oneLine(withPlainIds(check.why)).slice(0, 1000) },
        ],
      })),
    },
  ]
}
