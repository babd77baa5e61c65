// Loads dockerode on demand: with gRPC it has 200 modules, and most commands need no container engine.
import { createRequire } from 'node:module'
import type Docker from 'dockerode'

export function dockerClient(options: Docker.DockerOptions): Docker {
  const Client = createRequire(import.meta.url)('dockerode') as typeof Docker
  return new Client(options)
}
