// Chooses the earlier runs that `--resume` continues, and refuses those whose results say nothing about this run.
import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { displayId } from '../../harness/history/stored-ids.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { oneLine } from '../../reports/redact.ts'
import { earlierRuns, planRunAt, planRunsIn, type PlanRun } from '../../reports/test-plan/earlier-runs.ts'
import { digestOf } from '../catalogue/test-plan/chains.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { runsDir } from '../project.ts'
import type { OpenTarget } from '../targets/open-target.ts'
import { findTwin } from '../targets/twins.ts'
import { asUsage, findRun } from './folder.ts'

/** The run that is about to start. */
export interface NextRun {
  /** of its test plan */
  title: string
  /** from `clusterIdentity` */
  cluster: string[]
  without: string[]
  strict: boolean
}

/**
 * What tells one cluster from another, starting with its name. Commands and passwords are left out, because users
 * correct them between runs, and so are a twin's addresses, which change with each start.
 */
export function clusterIdentity(
  { name, real, described }: OpenTarget,
  { variant, defects }: { variant?: string | undefined; defects: { name: string }[] },
): string[] {
  const nodes = described.nodes.map(({ name, ssh, container, addresses, pod }) => {
    if (pod) return `${pod.replacedBy ?? name}=${described.kubernetes?.context}:${described.kubernetes?.namespace}`
    const places = ssh ? [ssh.openSsh?.hostName ?? ssh.host, ssh.port] : Object.values(container ?? addresses)
    return real ? `${name}=${places.join(':')}` : name
  })
  return [
    real?.name ?? findTwin(name)?.name ?? name,
    displayId('system', described.system),
    ...(described.simulator ? ['simulator'] : []),
    ...(variant === undefined ? [] : [`--variant ${variant}`]),
    ...nodes.toSorted(),
    ...defects.map(defect => `--defect ${defect.name}`),
  ]
}

/** The digests are too short to confirm a guess at a password in a command. */
export function targetDigestsOf({ described }: OpenTarget): Record<string, string> {
  const { bounds, onNodes, checks, inSync, faults, ...rest } = described as GenericTarget
  const parts = { commands: [onNodes, checks, inSync, faults], limits: bounds, settings: rest }
  return Object.fromEntries(Object.entries(parts).map(([part, value]) => [part, digestOf(value).slice(0, 4)]))
}

/** Oldest first. `asked` is a run's folder or name, or true for the latest. Throws ExitError 2 if it does not fit. */
export function resumedRuns(asked: string | true, next: NextRun): PlanRun[] {
  const named = asked === true ? latestOf(next) : runCalled(asked)
  const own = withEarlier(named)
  // If it has been resumed before, leaving that run out could hide a failure.
  const later = [dirname(named.folder), runsDir()]
    .flatMap(planRunsIn)
    .filter(({ run }) => run.resumes?.some(({ startedAt }) => own.some(one => startOf(one) === startedAt)))
  const all = new Map([...later.flatMap(withEarlier), ...own].map(one => [startOf(one), one]))
  for (const earlier of all.values()) {
    const why = differenceOf(earlier, next)
    if (why !== undefined)
      refuse(`cannot resume ${earlier.folder}: ${oneLine(why)}. Run without --resume to start anew.`)
  }
  return [...all.values()].toSorted(byStart)
}

function latestOf({ title, cluster: [name] }: NextRun): PlanRun {
  return (
    planRunsIn(runsDir())
      .toSorted(byStart)
      .findLast(({ run, plan }) => plan.title === title && run.cluster?.[0] === name) ??
    refuse(`${runsDir()} has no run of "${oneLine(title)}" on ${name}. Give its folder: --resume FOLDER`)
  )
}

function runCalled(name: string): PlanRun {
  const folder = findRun(name) ?? refuse(`run ${name} not found, here or under runs/`)
  return planRunAt(folder) ?? refuse(`${name} is not the folder of a run of a test plan`)
}

function withEarlier(run: PlanRun): PlanRun[] {
  try {
    return [...earlierRuns(run.folder).flatMap(folder => planRunAt(folder) ?? []), run]
  } catch (error) {
    throw asUsage(run.folder, error)
  }
}

function differenceOf({ run, plan }: PlanRun, next: NextRun): string | undefined {
  if (plan.title !== next.title) return `it ran the plan "${plan.title}", not "${next.title}"`
  if (!isDeepStrictEqual(run.cluster, next.cluster))
    return `it tested [${run.cluster?.join(', ') ?? 'an unknown cluster'}], not [${next.cluster.join(', ')}]`
  const disabled = run.plan?.without.find(check => !next.without.includes(check))
  if (disabled !== undefined) return `it ran with --without ${displayId('check', disabled)}`
  return next.strict && !run.plan?.strict ? 'it ran without --strict' : undefined
}

function startOf({ run }: PlanRun): string {
  return run.clock.utc
}

function byStart(a: PlanRun, b: PlanRun): number {
  return startOf(a).localeCompare(startOf(b))
}

function refuse(why: string): never {
  throw new ExitError(exitCodes.usage, why)
}
