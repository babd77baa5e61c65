// Measures the CPU that watching costs a node through a failover, if each status command takes 100 ms of CPU.
import { setTimeout as pause } from 'node:timers/promises'
import { knownTwin } from '../app/targets/twins.ts'
import { Cluster } from '../harness/cluster.ts'
import { Leases } from '../harness/leases/lease.ts'
import { FlightRecorders } from '../harness/probes/flight-record.ts'
import { Story } from '../harness/scenario/steps/story.ts'
import { longForm } from '../harness/source.ts'
import { GenericDriver } from '../harness/systems/generic/expectations.ts'
import { sharedStatus } from '../harness/systems/generic/sampler/status.ts'
import { generic } from '../harness/systems/generic/system.ts'
import type { GenericTarget } from '../harness/systems/generic/target.ts'
import { accessTo, faultKinds } from '../harness/systems/index.ts'
import { rehearsedLoad } from '../harness/systems/contract/system.ts'
import type { SourceLike } from '../harness/target/keys/source.ts'
import { against, type Figure } from './figure.ts'
import { percentDuring } from './machine-cpu.ts'
import { watched, type Watched } from './watched.ts'

const burn = "python3 -Sc 'import time\nwhile time.process_time() < 0.1: pass'"
const unwatchedMs = 15_000
const recoveryWatchMs = 30_000

/** All processes of the node count, less what they use unwatched. So the SSH server and the fault count too. */
export async function watchingCost(say: (line: string) => void, signal: AbortSignal): Promise<Figure> {
  const lab = await knownTwin('keepalived').up({ defects: [], say, signal })
  const plain = lab.target as GenericTarget
  const costly = (source: SourceLike = 'true'): string => `${burn}; ${longForm(source).command}`
  const onNodes = { ...plain.onNodes, holds: costly(plain.onNodes.holds), whole: costly(plain.onNodes.whole) }
  const target = { ...plain, onNodes }
  const bench = { target, access: accessTo(target), signal }
  const nodes = target.nodes.map(
    ({ name }) =>
      (command: string) =>
        bench.access.root(name).run(command, { signal }),
  )
  try {
    const unwatched = await percentDuring(nodes, () => pause(unwatchedMs, undefined, { signal }))
    const all = await watched(bench, run => percentDuring(nodes, () => stopOfThePrimary(run)))
    return {
      name: 'watching a node whose status commands take 100 ms of CPU each',
      samplesMs: [all - unwatched],
      unit: '% of a core',
      ...against(10),
    }
  } finally {
    await bench.access.close()
    await lab.down()
  }
}

async function stopOfThePrimary(run: Watched): Promise<void> {
  const { target, access, history, signal } = run
  const recorders = generic.record && new FlightRecorders({ ...run, record: generic.record })
  const cluster = new Cluster(target, access, new Leases({ ...run, kinds: faultKinds })) as Cluster<GenericTarget>
  const story = new Story({ scenario: 'bench', history, evidenceDir: run.runDir, signal, without: [] })
  const given = new GenericDriver({
    cluster,
    story,
    workload: rehearsedLoad,
    status: sharedStatus(run.facts, run.clock),
  })
  try {
    await recorders?.start(signal)
    const primary = await given.primary()
    {
      await using _stop = await cluster.inject(given.stopNode(primary))
      await given.expectServed(cluster.nodes.filter(node => node !== primary))
      await given.expectPrimaryStays(await given.primary())
    }
    await given.expectHealthy()
    await pause(recoveryWatchMs, undefined, { signal })
  } finally {
    await recorders?.remove(signal)
  }
}
