// Measures how long a twin takes to start from cached images, compared with starting only its containers.
import type { Target } from '../harness/target/target.ts'
import { engineOf } from './bench.ts'
import type { Figure } from './figure.ts'

/** The twin is unusable afterwards, because all its nodes are powered off at once. */
export async function start(target: Target, startedInMs: number): Promise<Figure> {
  const { engine, containers: byNode } = engineOf(target)
  const containers = Object.values(byNode)
  await Promise.all(containers.map(container => engine.kill(container)))
  await Promise.all(containers.map(container => engine.stopped(container)))
  const asked = performance.now()
  await Promise.all(containers.map(container => engine.start(container)))
  return {
    name: 'start a twin, until its web UI loads',
    samplesMs: [startedInMs],
    shown: 1,
    primitive: { name: 'its containers alone', samplesMs: [performance.now() - asked] },
    mostRatio: 15,
  }
}
