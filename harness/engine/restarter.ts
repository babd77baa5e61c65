// Stops a container as a machine shuts down, and tells its starts apart.
import type { Restarter } from '../access.ts'
import { dockerClient } from './client.ts'
import { stopGracefully } from './stop-gracefully.ts'

export function dockerRestarter(socketPath: string, name: string): Restarter {
  const container = dockerClient({ socketPath }).getContainer(name)
  return {
    async stop(stopped) {
      const ending = await stopGracefully(container)
      if (!ending) return
      // A machine's shutdown has no shorter timeout, so all of its time counts.
      const { extraMs: _, ...ofMachine } = ending
      stopped?.(ofMachine)
    },
    startedAt: async () => (await container.inspect()).State.StartedAt,
  }
}
