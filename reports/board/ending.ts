// The dashboard's last word on a run: the verdict that the run's acceptance report would have.
import { basename } from 'node:path'
import type { RemarkEvent } from '../../harness/history.ts'
import type { Words } from '../book/book.ts'
import { findingLine } from '../book/findings.ts'
import { readRuns, testedIn, type BookRun } from '../book/runs.ts'
import { reservationsIn, verdictOf } from '../book/verdict.ts'
import type { Glossary } from '../glossary.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import type { Opening } from '../verdict/open-run.ts'
import type { EndChange } from './change.ts'

export class RunEnd {
  /** with its reruns */
  readonly run: JudgedRun
  /** of the folder's own history, which is the one that the dashboard plays */
  readonly own: JudgedRun
  readonly #parts: BookRun[]

  constructor(runDir: string, glossary: Glossary, opening: Opening) {
    this.#parts = readRuns(new Map([[basename(runDir), runDir]]), glossary, opening)
    const first = this.#parts.find(({ retake }) => !retake) as BookRun
    this.own = first.judged
    this.run = first.concluded ?? first.judged
  }

  get reruns(): BookRun[] {
    return this.#parts.filter(({ retake }) => retake)
  }

  /** A reservation may change the verdict after the run is over. */
  add(remark: RemarkEvent): void {
    this.#parts[0]?.remarks.push(remark)
  }

  change(words: Words): EndChange {
    const parts = this.#parts
    const { decision, findings, scope } = verdictOf(testedIn(parts), parts, reservationsIn(parts, {}))
    const { passed, failed, undecided, notChecked } = scope
    return {
      of: 'end',
      ending: this.run.verdict,
      decision,
      vetoed: findings.some(({ severity }) => severity === 'blocking'),
      checks: { passed, failed, undecided, notChecked: notChecked.length },
      reasons: findings.map(finding => findingLine(finding, words)),
      scenarios: this.run.scenarios.map(({ title, verdict, why }) => ({ title, ending: verdict, why })),
    }
  }
}
