// The model cluster as an `Access`: root shells, power control and the SSH port.
import { setTimeout as pause } from 'node:timers/promises'
import type { Access, Power, Shell } from '../../../harness/access.ts'
import { withSources } from '../../../harness/sources/with-sources.ts'
import type { Target } from '../../../harness/target/target.ts'
import { ModelShell } from './shell.ts'
import type { World } from './world.ts'

const actionMs = 100

export function accessToModel(world: World, target: Target): Access {
  const shells = new Map(target.nodes.map(({ name }) => [name, new ModelShell(world, name)]))
  const shell = (node: string): Shell => shells.get(node) ?? world.unmodelled(`the node ${node}`)
  return withSources({
    target,
    root: shell,
    console: shell,
    power: node => powerOf(world, node),
    async knock(node, { withinMs, signal }) {
      const accepts = world.cluster.isReachable(node)
      return pause(accepts ? 1 : withinMs, accepts ? 'accepts' : 'silent', { signal })
    },
    client: () => undefined,
    completions: () => world.unmodelled('consoles'),
    ports: () => world.unmodelled('switch ports'),
    machine: name => world.unmodelled(`the machine ${name}`),
    sendPacket: () => world.unmodelled('test packets'),
    close: async () => undefined,
  })
}

/** An action takes effect halfway, so that an interrupt can come before or after that. */
export async function act(change: () => void, signal: AbortSignal): Promise<void> {
  await pause(actionMs / 2, undefined, { signal })
  change()
  await pause(actionMs / 2, undefined, { signal })
}

function powerOf({ cluster }: World, node: string): Power {
  return {
    status: async () => (cluster.has(node, 'off') ? 'off' : 'on'),
    on: signal => act(() => cluster.lift(node, 'off'), signal),
    off: signal => act(() => cluster.impose(node, 'off'), signal),
  }
}
