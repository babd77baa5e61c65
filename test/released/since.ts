// What has changed since the releases for every scenario and plan.
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'
import { readable } from '../../app/catalogue/plan.ts'
import { recoveryWatchTitle } from '../../app/catalogue/recovery-watch.ts'
import type { Duration } from '../../harness/time/duration.ts'

/** A released plan with the advice for undoing faults by hand as it is today. */
export function withTodaysUndo(plan: string): string {
  return plan
    .replaceAll('systemctl stop haywire-LEASE.timer', "systemctl stop 'haywire-LEASE.*'")
    .replaceAll('or virsh resume;', 'or virsh resume, then set its clock (virsh domtime --now);')
}

/** Today's plan without the watch after recovery, which does nothing to the cluster. */
export function withoutWatch(lines: string[]): string[] {
  return lines.filter(line => !line.includes(recoveryWatchTitle))
}

/** Edits an unsafe plan as its refusal says: each `within` gets its `since`, and each `undo` a proof. */
export function makeAdvisedEdits(file: string, refusal: string): void {
  const plan = parse(readFileSync(file, 'utf8'), { merge: true })
  for (const [, id, number, edit = ''] of refusal.matchAll(/case (\S+), step (\d+).*?`((?:since|prove): .*?)`/g))
    Object.assign(
      plan.cases.find((one: { id: unknown }) => String(one.id) === id).steps[Number(number) - 1],
      parse(edit),
    )
  writeFileSync(file, stringify(plan, { aliasDuplicateObjects: false }))
}

/** Makes the released scenarios in `folder` import `haywire/…`, as a user's copies of them do. */
export function importFromPackage(folder: string): void {
  for (const file of globSync(join(folder, 'scenarios/**/*.ts')))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll("'../../harness/", "'haywire/"))
}

/** The title and the steps of a plan, whichever way stages, durations and joint holds are written. */
export function stepsOf(plan: string): string[] {
  return plan
    .split('\n')
    .map(line => line.replace(/^stage: /, ''))
    .filter(line => /^(?: |[a-z]+\/|[a-z]+$|skipped: )/.test(line))
    .filter(line => !/^ {10}(?!undo:)/.test(line))
    .filter((line, index, all) => !line.startsWith('  hold') || line !== all[index - 1])
    .map(line => line.replaceAll(/(?<= (?:within|for) )[\d.]+(?:ms|s|min)\b/g, found => readable(found as Duration)))
}
