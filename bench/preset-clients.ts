// Measures the CPU of a preset's clients on a healthy cluster: its writes, its kept connections and its endpoints.
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { openTarget } from '../app/targets/open-target.ts'
import type { Access } from '../harness/access.ts'
import { ensureBase } from '../harness/engine/base.ts'
import { openEngine } from '../harness/engine/open.ts'
import { endOfHistory, readHistory, type HistoryEvent } from '../harness/history/history.ts'
import { runAsClient } from '../harness/systems/generic/client-command.ts'
import { askNodes } from '../harness/systems/generic/on-nodes.ts'
import { writerOf } from '../harness/systems/generic/registers/writer.ts'
import type { GenericTarget } from '../harness/systems/generic/target.ts'
import { accessTo } from '../harness/systems/index.ts'
import { eventually } from '../harness/time/eventually.ts'
import { Workload } from '../harness/workload/workload.ts'
import { readCase } from '../scripts/presets/cases.ts'
import { imagesOf, provideImages } from '../scripts/presets/images.ts'
import { against, type Figure } from './figure.ts'
import { percentDuring } from './machine-cpu.ts'
import { watched, type Watched } from './watched.ts'

const presets = ['redis', 'redis-cluster', 'postgres', 'patroni']
const measuredMs = 20_000

export async function presetClients(say: (line: string) => void, signal: AbortSignal): Promise<Figure[]> {
  const engine = await openEngine(say)
  // The contract's images are built with the `docker` command.
  process.env.DOCKER_HOST = `unix://${engine.socket}`
  const base = await ensureBase(engine, say)
  const figures: Figure[] = []
  for (const name of presets) {
    const one = readCase(name, 'newest')
    await provideImages(one, { origin: one.versions.newest, images: imagesOf(one), base })
    const lab = await openTarget(join(one.folder, 'target.yaml')).up({ defects: [], say, signal })
    const target = lab.target as GenericTarget
    const access = accessTo(target) as Access<GenericTarget>
    try {
      const isHealthy = async (): Promise<boolean> =>
        (await askNodes(access, signal)).every(([, word]) => word.whole === true || word.whole === undefined)
      await eventually(
        'the cluster is healthy',
        async () => ({ value: undefined, satisfied: await isHealthy(), observed: 'a health check fails' }),
        { within: '3min', every: '1s', signal },
      )
      const samplesMs = [await watched({ target, access, signal }, percentWhileWriting)]
      figures.push({ name: `the clients of the preset ${name}`, samplesMs, unit: '% of a core', ...against(10) })
    } finally {
      await access.close()
      await lab.down()
    }
  }
  return figures
}

/** All processes of the client container count, also the one that starts the commands. */
async function percentWhileWriting({ history, journal, signal, ...run }: Watched): Promise<number> {
  const target = run.target as GenericTarget
  const writer = writerOf(target)
  const load = new Workload({ target, run: 'bench', history, journal, writer })
  try {
    await load.start(signal)
    await load.acknowledgedOnce(signal)
    const inClient = (command: string): Promise<{ stdout: string }> => runAsClient(target, command, { limitMs: 10_000 })
    const after = endOfHistory(history.path)
    const percent = await percentDuring([inClient], () => pause(measuredMs, undefined, { signal }))
    requireServed(readHistory(history.path, { after }))
    return percent
  } finally {
    await load.stop(signal)
    await writer.close?.()
  }
}

/** A client that fails, or does nothing, would cost little too. */
function requireServed(events: HistoryEvent[]): void {
  const writes = events.flatMap(one =>
    one.type === 'op' && one.phase !== 'invoke' && !one.kept ? one.phase === 'ok' : [],
  )
  const probes = events.flatMap(one =>
    one.type === 'sample' && one.probe.endsWith('-command') ? one.error === undefined : [],
  )
  for (const [name, worked] of Object.entries({ writes, probes }))
    if (worked.length < measuredMs / 2000 || worked.includes(false))
      throw new Error(`${worked.filter(Boolean).length} of ${worked.length} ${name} worked`)
}
