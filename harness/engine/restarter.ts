// Stops a container as a machine shuts down, and tells its starts apart.
import type { Restarter } from '../access.ts'
import { ignoring } from './attached/docker.ts'
import { dockerClient } from './client.ts'

/** The engine kills the container after this long. systemd gives each service 90 s to stop. */
const shutdownS = 120
const alreadyStopped = 304

export function dockerRestarter(socketPath: string, name: string): Restarter {
  const container = dockerClient({ socketPath }).getContainer(name)
  return {
    stop: async () => void (await container.stop({ t: shutdownS }).catch(ignoring(alreadyStopped))),
    startedAt: async () => (await container.inspect()).State.StartedAt,
  }
}
