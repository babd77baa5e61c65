// Reads the state of the labs and jobs from the fleet's database.
import type { JobWithMetadata } from 'pg-boss'
import type { FleetJob, FleetLab, FleetStatus } from '../../reports/fleet.ts'
import { exitCodes } from '../exit.ts'
import type { FinishedJob, Fleet, Job } from './jobs.ts'
import { labStates } from './labs.ts'

/** Older jobs are shown only if their batch is named. */
const recentMs = 24 * 60 * 60 * 1000

export async function statusOf(fleet: Fleet, batch?: string): Promise<FleetStatus> {
  const [workers, labs, jobs, atWork] = await Promise.all([
    fleet.workers(),
    labStates(fleet.database),
    fleet.jobs(),
    fleet.atWork(),
  ])
  const batches = [...Map.groupBy(jobs, ({ data }) => data.batch)]
    .filter(([name, those]) => (batch === undefined ? those.some(isRecent) : name === batch))
    .map(([name, those]) => ({ name, jobs: those.map(job => told(job, atWork.get(job.id))) }))
  return {
    at: new Date().toISOString(),
    workers,
    // Converts the dates to ISO strings.
    labs: JSON.parse(JSON.stringify(labs)) as FleetLab[],
    batches,
  }
}

export function isOpen({ state }: JobWithMetadata): boolean {
  return state === 'created' || state === 'retry' || state === 'active'
}

function isRecent(job: JobWithMetadata): boolean {
  return isOpen(job) || (job.completedOn?.getTime() ?? 0) > Date.now() - recentMs
}

const states: Record<JobWithMetadata['state'], FleetJob['state']> = {
  created: 'waiting',
  retry: 'waiting',
  active: 'running',
  completed: 'ended',
  cancelled: 'cancelled',
  failed: 'given up',
}

const verdicts: Partial<Record<number, FleetJob['verdict']>> = {
  [exitCodes.pass]: 'pass',
  [exitCodes.failed]: 'fail',
  [exitCodes.inconclusive]: 'inconclusive',
  [exitCodes.unhealed]: 'unhealed',
}

function told({ data, state, output, retryCount, startedOn }: JobWithMetadata<Job>, worker?: string): FleetJob {
  const { exitCode, run, value, ...more } = (output ?? {}) as Partial<FinishedJob> & { value?: { message?: string } }
  // If a worker died, the reason comes from pg-boss. A job that is running again has no reason.
  const why = state === 'active' ? undefined : (more.why ?? (value && `its worker died: ${value.message}`))
  const verdict = exitCode === undefined ? undefined : verdicts[exitCode]
  return {
    name: data.name,
    state: states[state],
    ...(data.lab === undefined ? {} : { lab: data.lab }),
    ...(worker === undefined ? {} : { worker }),
    ...(startedOn ? { since: startedOn.toISOString() } : {}),
    ...(exitCode === undefined ? {} : { exitCode }),
    ...(verdict ? { verdict } : {}),
    ...(run === undefined ? {} : { run }),
    ...(why === undefined ? {} : { why }),
    attempts: startedOn ? retryCount + 1 : 0,
  }
}
