// Measures how long a power-off takes (all links silent, all processes gone), compared with the engine's own kill,
// which closes connections gracefully.
import { eventually } from '../harness/time/eventually.ts'
import { engineOf, roles, type Bench } from './bench.ts'
import type { Figure } from './figure.ts'
import { promotable } from './promotable.ts'

export async function powerOff(bench: Bench, times = 5): Promise<Figure> {
  const { target, access, signal } = bench
  const { standby } = await roles(bench)
  const { engine, containers } = engineOf(target)
  const timed = async (off: () => Promise<void>): Promise<number> => {
    const asked = performance.now()
    await off()
    const tookMs = performance.now() - asked
    await access.power(standby).on(signal)
    await booted(standby, bench)
    return tookMs
  }
  const samplesMs: number[] = []
  const alone: number[] = []
  for (let round = 0; round < times; round += 1) {
    samplesMs.push(await timed(() => access.power(standby).off(signal)))
    alone.push(await timed(() => engine.kill(containers[standby] ?? '')))
  }
  await promotable(standby, bench)
  return {
    name: 'power a node off and prove it',
    samplesMs,
    shown: 1,
    primitive: { name: "the engine's kill", samplesMs: alone },
    mostRatio: 1.2,
  }
}

/** Waits for a full boot, so that each round has the same processes to kill. */
async function booted(node: string, { access, signal }: Bench): Promise<void> {
  await eventually(
    `${node} has booted`,
    async () => {
      const { stdout } = await access
        .root(node)
        .run('systemctl is-system-running --wait', { signal, timeoutMs: 60_000 })
      return { value: stdout, satisfied: /^(running|degraded)/.test(stdout), observed: stdout.trim() }
    },
    { within: '2min', every: '200ms', signal },
  )
}
