// Tabulates the ids, commands, flags and keys of earlier releases beside their current names.
import { commandAliases, defectAliases, detailsAliases, flagAliases } from '../../app/aliases.ts'
import { targetAliases } from '../../app/targets/target-file.ts'
import { retiredTolerances } from '../../harness/history/retired-tolerances.ts'
import { plainIds } from '../../harness/history/stored-ids.ts'
import { code, table } from './markdown.ts'

export function formerIdTable(): string {
  const isRetired = (id: string): boolean => retiredTolerances.some(({ name }) => name === id)
  const rows = Object.entries(plainIds).flatMap(([kind, ids]) =>
    Object.entries(ids).map(([stored, plain]) => [
      kind,
      code(stored),
      code(plain) + (isRetired(stored) ? ' (retired)' : ''),
    ]),
  )
  return table(['Kind', 'Former id', 'Id'], rows)
}

export function formerCommandTable(): string {
  const rows = Object.entries({ ...commandAliases, ...flagAliases }).map(([old, name]) => [code(old), code(name)])
  return table(['Former name', 'Name'], rows)
}

export function formerKeyTable(): string {
  const files = { 'Target file': targetAliases, '`defect.json`': defectAliases, '`details.yaml`': detailsAliases }
  const rows = Object.entries(files).flatMap(([file, { keys, values }]) => [
    ...keys.filter(([path]) => !path.startsWith('presetLimits.')).map(([path, name]) => [file, code(path), code(name)]),
    ...values.map(([path, old, value]) => [file, code(`${path}: ${old}`), code(value)]),
  ])
  return table(['In', 'Old name', 'Name'], rows)
}
