// Chooses the earlier runs that `--resume` continues, and refuses those whose results say nothing about this run.
import { basename, dirname, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { displayId } from '../../harness/history/stored-ids.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { oneLine } from '../../reports/redact.ts'
import {
  earlierRuns,
  planRunAt,
  planRunsIn,
  type PlanRun,
  type StartedRun,
} from '../../reports/test-plan/earlier-runs.ts'
import { digestOf } from '../catalogue/test-plan/chains.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { projectRoot, runsDir } from '../project.ts'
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
export function targetDigestsOf({ described }: Pick<OpenTarget, 'described'>): Record<string, string> {
  const { bounds, onNodes, checks, inSync, faults, ...rest } = described as GenericTarget
  const parts = { commands: [onNodes, checks, inSync, faults], limits: bounds, settings: rest }
  return Object.fromEntries(Object.entries(parts).map(([part, value]) => [part, digestOf(value).slice(0, 4)]))
}

/** The same on another machine: without SSH logins, passwords and the folders that the files are in. */
export function portableDigestsOf({ name, described }: OpenTarget): Record<string, string> {
  const folders = [process.cwd(), dirname(resolve(name)), projectRoot]
  const portable = (key: string, value: unknown): unknown => {
    if (['ssh', 'password', 'folder', 'kubeconfig'].includes(key)) return ''
    const isLocal = typeof value === 'string' && folders.some(one => value.replace(/^file:/, '').startsWith(`${one}/`))
    return isLocal ? basename(value) : value
  }
  return targetDigestsOf({ described: JSON.parse(JSON.stringify(described, portable)) as GenericTarget })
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
    const { title } = earlier.plan
    const why = title === next.title ? differenceOf(earlier, next) : `it ran the plan "${title}", not "${next.title}"`
    if (why !== undefined) cannotResume(earlier.folder, why)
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

export function differenceOf({ run }: StartedRun, next: Omit<NextRun, 'title'>): string | undefined {
  if (!isDeepStrictEqual(run.cluster, next.cluster))
    return `it tested [${run.cluster?.join(', ') ?? 'an unknown cluster'}], not [${next.cluster.join(', ')}]`
  const disabled = run.plan?.without.find(check => !next.without.includes(check))
  if (disabled !== undefined) return `it ran with --without ${displayId('check', disabled)}`
  return next.strict && !run.plan?.strict ? 'it ran without --strict' : undefined
}

export function startOf({ run }: StartedRun): string {
  return run.clock.utc
}

export function byStart(a: StartedRun, b: StartedRun): number {
  return startOf(a).localeCompare(startOf(b))
}

export function cannotResume(folder: string, why: string): never {
  refuse(`cannot resume ${folder}: ${oneLine(why)}. Run without --resume to start anew.`)
}

export function refuse(why: string): never {
  throw new ExitError(exitCodes.usage, why)
}
