// Merges the runs of several machines into one folder, one verdict and one report.
import { cpSync } from 'node:fs'
import { join, relative } from 'node:path'
import { stableTarget } from '../../reports/ci/stable-names.ts'
import { isRunFolder, writeConcludedReports } from '../../reports/index.ts'
import { openConcluded } from '../../reports/verdict/open-run.ts'
import { gravestEnding } from '../../reports/verdict/overall.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { asUsage, findRun, makeRunFolder } from './folder.ts'
import { glossary } from './glossary.ts'
import { conclude, rerunFolder, writeConclusion, type ConcludedRun, type RunAttempt } from './reruns.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { suiteScenarios } from '../../reports/verdict/resumed.ts'
import { nextCommands, strictlyAnew } from './next-commands.ts'
import { startedParts } from './resumed-suite.ts'

/** Throws ExitError 2 if the runs are not the shards of one test run. */
export async function mergeRuns(
  asked: string[],
  { out, strict = false }: { out?: string; strict?: boolean } = {},
): Promise<{ runDir: string; concluded: ConcludedRun }> {
  const runs = asked.map(run => read(run, strict))
  requireAllShards(runs)
  const runDir = makeRunFolder({ name: 'merged', ...(out === undefined ? {} : { out }) })
  const attempts = runs.reduce<RunAttempt[]>((earlier, { folder, result }) => {
    const [first, ...others] = earlier
    const there = first ? rerunFolder([first, ...others]) : runDir
    cpSync(folder, there, { recursive: true })
    const scenarios = result.scenarios.map(one => ({
      ...one,
      attempts: one.attempts?.map(attempt => ({ ...attempt, folder: join(relative(runDir, there), attempt.folder) })),
    }))
    return [...earlier, { runDir: there, result: { ...result, scenarios } }]
  }, [])
  const [first, ...others] = attempts
  if (!first) throw new ExitError(exitCodes.usage, 'there is nothing to merge')
  const atBest = gravestEnding(runs.map(({ result }) => result.verdict))
  const { shard: _, resuming: _unended, ...merged } = conclude([first, ...others], false, { strict, atBest })
  const heads = startedParts(runDir).map(({ run }) => run)
  const command = merged.planted?.length ? undefined : heads[0]?.suite?.command
  const commandsFor = strict && !heads[0]?.plan?.strict ? strictlyAnew : nextCommands
  const next = command && commandsFor(merged.scenarios, runDir, { command, scenarios: suiteScenarios(heads) })
  const concluded = { ...merged, ...next }
  writeConclusion(runDir, concluded)
  await writeConcludedReports(runDir, glossary())
  return { runDir, concluded }
}

interface Shard {
  asked: string
  folder: string
  /** the same for all twins of a kind */
  target: string
  result: ConcludedRun
}

function read(asked: string, strict: boolean): Shard {
  const folder = findRun(asked)
  if (folder === undefined || !isRunFolder(folder))
    throw new ExitError(exitCodes.usage, `${asked} is not the folder of a finished run`)
  try {
    const { parts, run } = openConcluded(folder, glossary(), { strict })
    const twin = parts[0].history.outline.some(event => event.type === 'run' && event.target.twin)
    return { asked, folder, target: stableTarget({ name: run.target, twin }), result: run as ConcludedRun }
  } catch (error) {
    throw asUsage(folder, error)
  }
}

/** A missing shard could hide a failure, and so could a scenario with two verdicts. */
function requireAllShards(runs: Shard[]): void {
  const wrong = (why: string): never => {
    throw new ExitError(exitCodes.usage, why)
  }
  const targets = new Set(runs.map(({ target }) => target))
  if (targets.size > 1) wrong(`these are runs of different clusters: ${[...targets].join(', ')}`)
  const builds = new Set(runs.map(({ result }) => result.versions.build ?? 'unnamed'))
  if (builds.size > 1) wrong(`these are runs of different builds: ${[...builds].join(', ')}`)
  const ranIn = new Map<string, string>()
  for (const { asked, result } of runs)
    for (const { id } of result.scenarios) {
      const other = ranIn.get(id)
      if (other !== undefined)
        wrong(
          `${displayId('scenario', id)} ran in both ${other} and ${asked}. ` +
            'To summarize repeated runs, use `haywire report --summary`.',
        )
      ranIn.set(id, asked)
    }
  const shards = new Set(runs.flatMap(({ result }) => result.shard ?? []))
  const of = Math.max(0, ...[...shards].map(name => Number(name.split('/')[1])))
  const missing = Array.from({ length: of }, (_, index) => `${index + 1}/${of}`).filter(name => !shards.has(name))
  if (missing.length > 0) wrong(`the shard ${missing.join(' and ')} is missing`)
}
