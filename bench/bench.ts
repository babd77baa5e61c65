// What every benchmark gets: a running twin, access to its nodes, and its endpoint.
import type { Access } from '../harness/access.ts'
import type { EngineSettings } from '../harness/access/power/engine.ts'
import type { Endpoint } from '../harness/endpoints/endpoint.ts'
import { dockerContainers, type Containers } from '../harness/engine/power.ts'
import { systemOf } from '../harness/systems/index.ts'
import type { Target } from '../harness/target/target.ts'

export interface Bench {
  target: Target
  access: Access
  signal: AbortSignal
}

/** The endpoint on the virtual IP. */
export function mainEndpoint({ target }: Pick<Bench, 'target'>): Endpoint {
  const endpoint = systemOf(target)
    .doors(target)
    .find(({ node }) => node === undefined)
  if (!endpoint) throw new Error(`${target.system} has no endpoint on a virtual IP`)
  return endpoint
}

/** Finds the node that has the endpoint's address, and the one that would take over. */
export async function roles(bench: Bench): Promise<{ active: string; standby: string }> {
  const { target, access, signal } = bench
  const { host } = mainEndpoint(bench)
  const names = target.nodes.map(({ name }) => name)
  const addresses = await Promise.all(names.map(name => access.root(name).run('ip -o addr', { signal })))
  const active = names.find((_, index) => addresses[index]?.stdout.includes(` ${host}/`))
  const standby = names.find(name => name !== active)
  if (active === undefined || standby === undefined) throw new Error(`no node has the address ${host}`)
  return { active, standby }
}

/** The twin's container engine, and its names for the nodes. */
export function engineOf({ power }: Target): { engine: Containers; containers: Record<string, string> } {
  if (power?.driver !== 'engine')
    throw new Error('the benchmark needs a twin whose power driver is the container engine')
  const { socket, containers } = power as EngineSettings
  return { engine: dockerContainers(socket), containers }
}
