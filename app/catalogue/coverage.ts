// The acceptance matrix of a system: the requirements from its vendor's documents. A requirement counts as proven only
// if an assertion for it ran in this run.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { worst } from '../../harness/check.ts'
import type { History, StepEvent } from '../../harness/history/history.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { SourceDocument } from '../../reports/acceptance/report.ts'
import { projectRoot } from '../project.ts'

interface AcceptanceRow {
  id: string
  statement: string
  source: string
  /** the clusters that can prove it, if no twin can */
  onlyOn?: string
  /** why no scenario covers it */
  notProvable?: string
  /** the document says that it may happen, so it is verified only in a run in which it does */
  optional?: true
}

export interface CoverageRow extends AcceptanceRow {
  state: 'proven' | 'failed' | 'inconclusive' | 'not run' | 'not provable here'
  why?: string
  scenarios: string[]
  evidence: {
    scenario: string
    step: string
    check: string
    outcome: string
    expected: string
    observed: string
    files: string[]
  }[]
}

const stateOf = { pass: 'proven', fail: 'failed', unknown: 'inconclusive' } as const

export function coverageOf(
  rows: AcceptanceRow[],
  scenarios: Pick<Scenario, 'id' | 'covers'>[],
  history: History | undefined,
): CoverageRow[] {
  const ended = (history ?? []).filter(
    (event): event is StepEvent =>
      event.type === 'step' && event.phase === 'end' && event.outcome !== undefined && event.check !== undefined,
  )
  const isTwin = history?.some(event => event.type === 'run' && event.target?.twin === true) ?? false
  return rows.map(row => {
    const proofs = ended.filter(step => step.rows?.includes(row.id))
    const evidence = proofs.map(({ step, title, check, outcome, expected, observed, evidence }) => ({
      scenario: step.split('#')[0] ?? step,
      step: title,
      check: check ?? '',
      outcome: outcome ?? 'unknown',
      expected: expected ?? '',
      observed: observed ?? '',
      files: (evidence ?? []).map(({ path }) => path),
    }))
    const covering = scenarios.filter(scenario => scenario.covers.includes(row.id)).map(scenario => scenario.id)
    const ran = ended.filter(({ step }) => covering.includes(step.split('#')[0] ?? step))
    // A scenario that stopped early may not have reached the requirement's step.
    const wasTried = isTwin || (ran.length > 0 && ran.every(({ outcome }) => outcome === 'pass'))
    const obstacle = row.notProvable ?? (row.onlyOn && wasTried ? `it needs ${row.onlyOn}` : undefined)
    const state =
      proofs.length > 0
        ? stateOf[worst(proofs.map(step => step.outcome ?? 'unknown'))]
        : obstacle
          ? 'not provable here'
          : 'not run'
    const why = state === 'not provable here' ? obstacle : undefined
    return { ...row, state, ...(why ? { why } : {}), scenarios: covering, evidence }
  })
}

export function acceptedSystems(): string[] {
  return globSync('scenarios/*/acceptance.yaml', { cwd: projectRoot })
    .map(path => path.split('/')[1] ?? '')
    .sort()
}

export function acceptanceRows(system: string): AcceptanceRow[] {
  return acceptedSystems().includes(system) ? requirementsOf(system).rows : []
}

/** The vendor's document that a system is tested against, with all its requirements. */
export function requirementsOf(system: string): Omit<SourceDocument, 'rows'> & { rows: AcceptanceRow[] } {
  const { document, rows } = structuredClone(acceptanceFileOf(system)) as {
    document: Pick<SourceDocument, 'title' | 'parts'>
    rows: Record<string, Omit<AcceptanceRow, 'id'>>
  }
  return { system, ...document, rows: Object.entries(rows).map(([id, row]) => ({ id, ...row })) }
}

const parsed = new Map<string, unknown>()

/** Each file is parsed once, because that takes a tenth of a second and every report asks for it several times. */
function acceptanceFileOf(system: string): unknown {
  if (!parsed.has(system))
    parsed.set(system, parse(readFileSync(join(projectRoot, 'scenarios', system, 'acceptance.yaml'), 'utf8')))
  return parsed.get(system)
}
