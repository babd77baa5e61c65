// Checks that ten viewers of the dashboard do not delay the probes.
import { openDashboard } from '../app/cli/dashboard-server.ts'
import type { Figure } from './figure.ts'
import { lateness } from './lateness.ts'
import type { Watched } from './watched.ts'

const viewers = 10

export async function watchedByMany(run: Watched, idle: Figure, during: () => Promise<unknown>): Promise<Figure> {
  const dashboard = await openDashboard({ language: 'en' })
  dashboard.show({ runDir: run.runDir, clock: run.clock, secrets: [], lasts: true })
  const [place = '', secret = ''] = dashboard.viewers.split('#')
  const over = new AbortController()
  const following = Array.from({ length: viewers }, () => follow(`${place}run/changes`, secret, over.signal))
  try {
    const { figure } = await lateness(`with ${viewers} viewers of the dashboard`, run, during)
    return {
      ...figure,
      primitive: { name: 'without them', samplesMs: idle.samplesMs },
      mostRatio: 1.5,
    }
  } finally {
    over.abort()
    await Promise.allSettled(following)
    await dashboard.close()
  }
}

/** Reads the full stream, as a browser does. */
async function follow(url: string, secret: string, signal: AbortSignal): Promise<void> {
  const { ok, status, body } = await fetch(url, { headers: { Authorization: `Bearer ${secret}` }, signal })
  if (!ok || !body) throw new Error(`the dashboard answered ${status}`)
  for await (const _ of body) signal.throwIfAborted()
}
