// What a dry run cannot know: how long a healthy cluster, and Haywire's own work on it, usually take.
import { usualNoticeMs } from '../../harness/systems/generic/limits.ts'
import { hasContainers, type Target } from '../../harness/target/target.ts'
import { systemOf } from '../../harness/systems/index.ts'

export interface UsualTimes {
  /** before and after the steps: the health check, the baseline, the audit of the nodes, the logs and the checks */
  scenario: number
  /** one command or page, or one fault or heal with its proof */
  step: number
  /** to read all of a product's pages and commands once, for comparing them */
  readings: number
  /** from a fault until the cluster has reacted and serves again */
  failover: number
  /** from a heal until the node is healthy */
  rejoin: number
  /** likewise, if the node has to boot first */
  boot: number
}

/** Readings share their sessions, and some run at the same time. */
const readingMs = 300

/** In ms. They are typical of the example clusters and the twins, except for the boot of a server. */
export function usualTimesOf(target: Target): UsualTimes {
  // A limit is set with a margin, and a very long one says nothing about the usual time.
  const { writeStallMs = usualNoticeMs, outageMs = writeStallMs } = target.bounds
  const rejoin = 15_000
  return {
    scenario: 20_000,
    // A generic cluster's assertions use the probes' samples. A product's log in to a console or load a page.
    step: target.system === 'described' ? 500 : 1000,
    readings: systemOf(target).readings(target).length * readingMs,
    failover: Math.min(outageMs / 2, usualNoticeMs),
    rejoin,
    boot: rejoin + (target.twin || hasContainers(target) ? 0 : 180_000),
  }
}

/** To start the probes and write the reports, and to start and remove a twin whose images exist. */
export function startMsOf({ twin }: Target): number {
  return twin ? 40_000 : 10_000
}
