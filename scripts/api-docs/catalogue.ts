// Tabulates the faults, checks and tolerances of all systems, by their plain ids.
import { checkTitle } from '../../harness/check.ts'
import type { FaultAsStep } from '../../harness/fault-step.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { retiredTolerances } from '../../harness/history/retired-tolerances.ts'
import { tolerancesOf } from '../../harness/systems/checks.ts'
import { faultKinds, systems } from '../../harness/systems/index.ts'
import { limitName } from '../../harness/target/limit-names.ts'
import { capitalized, code, table } from './markdown.ts'

/** Generic clusters come first, because most readers have one. */
const bySystem = Object.values(systems)
  .map(({ name, checks, faults }) => ({ name: displayId('system', name), checks, faults }))
  .toSorted((a, b) => Number(b.name === 'generic') - Number(a.name === 'generic'))

export function faultTables(): string {
  const general = Object.values(faultKinds).filter(kind => !bySystem.some(({ faults }) => faults.includes(kind)))
  return [{ name: 'all', faults: general }, ...bySystem]
    .map(({ name: system, faults }) => {
      const rows = faults.map(({ name, what, details, needs, step }) => [
        code(displayId('fault', name)),
        details ? `${what} ${details}` : what,
        code(...needs),
        step ? inPlans(step) : 'Not available',
      ])
      const columns = ['Id', 'What it does', 'Needs', 'In a test plan']
      return `### Faults for ${system} clusters\n\n${table(columns, sorted(rows))}`
    })
    .join('\n\n')
}

export function factTable(): string {
  const rows = Object.values(systems).flatMap(({ name: system, facts = [] }) =>
    facts.map(({ name, called, values = [], isList }) => [
      displayId('system', system),
      code(name),
      capitalized(called),
      [isList && 'A list', values.length > 0 && code(...values)].filter(Boolean).join(' of '),
    ]),
  )
  return table(['System', 'Fact', 'What it is', 'Values'], rows)
}

export function checkTables(): string {
  return bySystem
    .map(({ name: system, checks }) => {
      const rows = checks.map(check => [
        code(displayId('check', check.name)),
        checkTitle(check),
        check.statement,
        code(...check.bounds.map(limitName)),
      ])
      return `### Checks for ${system} clusters\n\n${table(['Id', 'Title', 'Guarantee', 'Limits'], sorted(rows))}`
    })
    .join('\n\n')
}

export function toleranceTable(): string {
  const rows = tolerancesOf(bySystem.flatMap(({ checks }) => checks)).map(({ name, allows, reason, checks }) => [
    code(displayId('tolerance', name)),
    capitalized(allows),
    reason,
    code(...checks.map(check => displayId('check', check))) || 'Any with a time limit',
  ])
  const retired = retiredTolerances.map(({ name, allows }) => [code(displayId('tolerance', name)), capitalized(allows)])
  return [
    table(['Id', 'Allows', 'Why', 'Checks'], sorted(rows)),
    '### Retired tolerances',
    'No check applies these, but runs of earlier releases name them. `list --json` marks them with `"retired": true`.',
    table(['Id', 'Allowed'], sorted(retired)),
  ].join('\n\n')
}

function inPlans({ alias, parameters = {} }: FaultAsStep): string {
  const keys = Object.entries(parameters).map(
    ([name, { shown, isOptional }]) => `${code(name)} (${shown}${isOptional ? '; optional' : ''})`,
  )
  const takes = keys.length > 0 ? `With ${keys.join(', ')}` : 'No parameters'
  return alias === undefined ? takes : `As ${code(alias)}. ${takes}`
}

function sorted(rows: string[][]): string[][] {
  return rows.toSorted(([a = ''], [b = '']) => a.localeCompare(b, 'en'))
}
