// Finds the run of a suite that `--resume` continues, and makes it ready for more parts.
import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { isAlive } from '../../harness/host/process-identity.ts'
import { registeredRuns } from '../../harness/host/run-registry.ts'
import { hasResult, readConcluded } from '../../reports/run-file.ts'
import { runAt, runsIn, type StartedRun } from '../../reports/test-plan/earlier-runs.ts'
import { partsIn, wholeRunOf } from '../../reports/verdict/open-run.ts'
import { suiteScenarios, type Suite } from '../../reports/verdict/resumed.ts'
import { runsDir } from '../project.ts'
import { findRun } from './folder.ts'
import { endKilledPart } from './killed.ts'
import { byStart, cannotResume, differenceOf, refuse, startOf, type NextRun } from './resumed-runs.ts'

export interface NextPart extends Omit<NextRun, 'title'> {
  suite: Suite
  out: string | undefined
  /** `--case` names its scenarios, which then need no `--shard` */
  repeats: boolean
}

/** `asked` is a folder or a run's name, or true for the latest, if any. Throws ExitError 2 if it does not fit. */
export function suiteToResume(asked: string | true, next: NextPart): string | undefined {
  const named = asked === true ? latestOf(next) : runCalled(asked)
  if (!named) return undefined
  const { folder } = lastCopyOf(named, next)
  const shard = shardOf(named)
  if (shard !== next.suite.shard && !next.repeats)
    cannotResume(folder, shard === undefined ? 'it ran without --shard' : `it ran with --shard ${shard}`)
  if (!next.strict && hasResult(folder) && readConcluded(folder).strict)
    cannotResume(folder, 'its verdict was given with --strict')
  for (const part of startedParts(folder)) {
    const why = whyNot(part, next)
    if (why !== undefined) cannotResume(folder, why)
    if (isActive(part)) refuse(`${folder} is still running or healing. Resume it when that has ended.`)
  }
  return folder
}

/** Oldest first, including those that were killed. */
export function startedParts(folder: string): StartedRun[] {
  return ['.', ...partsIn(folder, { withKilled: true })].flatMap(path => runAt(join(folder, path)) ?? [])
}

/** A part that a conclusion counts had ended, so without its run.json it is damaged, not killed. */
export async function endKilledParts(folder: string): Promise<void> {
  const { takes = {} } = existsSync(join(folder, 'conclusion.json')) ? readConcluded(folder) : {}
  const ended = Object.values(takes).map(path => join(folder, path))
  for (const part of startedParts(folder))
    if (!hasResult(part.folder) && !ended.includes(part.folder)) await endKilledPart(part)
}

/** Prefers a run that has all the scenarios to one that has some, such as a try of one scenario in between. */
function latestOf({ out, cluster: [name], suite, repeats }: NextPart): StartedRun | undefined {
  if (out !== undefined) return runAt(out)
  const candidates = runsIn(runsDir())
    .filter(one => one.run.suite && one.run.cluster?.[0] === name && (repeats || shardOf(one) === suite.shard))
    .filter(({ run }) => !run.cluster?.some(part => part.startsWith('--defect ')))
    .map(first => {
      const parts = startedParts(first.folder)
      const ids = new Set(suiteScenarios(parts.map(({ run }) => run)).map(({ id }) => id))
      return { first, last: parts.at(-1) ?? first, common: suite.scenarios.filter(({ id }) => ids.has(id)).length }
    })
    .filter(({ last, common }) => common > 0 && last.run.suite?.versions.build === suite.versions.build)
    .toSorted((a, b) => byStart(a.last, b.last))
  return (candidates.findLast(({ common }) => common === suite.scenarios.length) ?? candidates.at(-1))?.first
}

/** The folder of a part stands for its whole run. */
function runCalled(name: string): StartedRun {
  const folder = findRun(name) ?? refuse(`run ${name} not found, here or under runs/`)
  return runAt(wholeRunOf(folder)) ?? refuse(`${name} is not the folder of a run`)
}

/** With `--out`, a run is continued in a copy. Leaving that out could hide a failure. */
function lastCopyOf(named: StartedRun, { out = named.folder }: NextPart): StartedRun {
  const copies = [named, ...[dirname(named.folder), dirname(resolve(out)), runsDir()].flatMap(runsIn)]
    .filter(one => startOf(one) === startOf(named) && shardOf(one) === shardOf(named))
    .map(copy => ({ copy, starts: new Set(startedParts(copy.folder).map(startOf)) }))
  return (
    copies.find(({ starts }) => copies.every(other => other.starts.isSubsetOf(starts)))?.copy ??
    cannotResume(named.folder, 'two copies of it were continued separately')
  )
}

/** A merged run begins with the history of a shard. */
function shardOf({ folder, run }: StartedRun): string | undefined {
  return run.suite?.shard !== undefined && hasResult(folder) ? readConcluded(folder).shard : run.suite?.shard
}

/** One verdict states one set of options, so they may not become weaker either. */
function whyNot(part: StartedRun, next: NextPart): string | undefined {
  const { suite, plan } = part.run
  if (!suite) return 'it ran a test plan, or was made by another command or an older Haywire'
  if (plan?.strict && !next.strict) return 'it ran with --strict'
  if (next.without.some(check => !plan?.without.includes(check))) return 'it ran checks that --without now disables'
  // Otherwise a forgotten flag would count as a new build, whose pass replaces a failure.
  if (suite.versions.build !== undefined && next.suite.versions.build === undefined)
    return `it ran with --build ${suite.versions.build}; name the build that is tested now`
  return namesakeIn(suite, next.suite) ?? differenceOf(part, next)
}

/** A scenario's id is its file's name. That file may be edited or moved, but with both it is another scenario. */
function namesakeIn(earlier: Suite, next: Suite): string | undefined {
  for (const { id, file, digest } of next.scenarios) {
    const other = earlier.scenarios.find(one => one.id === id && one.file !== file && one.digest !== digest)
    if (other)
      return `it ran ${other.file ?? 'a built-in scenario'} under the same id as ${file ?? 'a built-in scenario'}`
  }
  return undefined
}

/** Its command or its guardian is alive on this machine. */
export function isActive({ folder }: StartedRun): boolean {
  return registeredRuns().some(
    ({ contextPath, harness, guardian = harness }) =>
      (isAlive(harness) || isAlive(guardian)) && runAt(dirname(contextPath))?.folder === folder,
  )
}
