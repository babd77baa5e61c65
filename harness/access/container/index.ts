// The `Access` to nodes that are a user's containers: shells in their sidecars, and power control by the engine.
import { AccessError, type Access, type Container, type Power, type Shell } from '../../access.ts'
import { attachedContainerOf, deviceOf, type Target } from '../../target/target.ts'
import { notedShell } from '../noted-shell.ts'
import { rootShell } from '../shell.ts'
import type { Transport } from '../transport.ts'
import { containerControl } from '../../engine/attached/control.ts'
import { containerPower } from './power.ts'
import { ContainerTransport } from './transport.ts'
import { disconnectClient } from './client.ts'
import { resolveNames } from '../../host/host-names.ts'

interface OpenNode {
  transport: Transport
  shell: Shell
  power: Power
  control: Container
}

/** Replaces the parts of `access` that need SSH or a power driver, and makes the containers' names resolve. */
export function throughContainers<A extends Access>(access: A): A {
  const { hostNames, clientContainer } = access.target
  if (hostNames) resolveNames(hostNames)
  const nodes = new Map<string, OpenNode>()
  const open = (name: string): OpenNode => {
    const kept = nodes.get(name) ?? openNode(name, access.target)
    nodes.set(name, kept)
    return kept
  }
  const isDevice = (name: string): boolean => deviceOf(access.target, name) !== undefined
  const replaced: Partial<Access> = {
    console: name => (isDevice(name) ? access.console(name) : open(name).shell),
    root: name => (isDevice(name) ? access.root(name) : open(name).shell),
    power: name => (isDevice(name) ? access.power(name) : open(name).power),
    container: name => (isDevice(name) ? undefined : open(name).control),
    // A container has no port that is always open, so its sidecar answers for it.
    async knock(name, options) {
      if (isDevice(name)) return access.knock(name, options)
      const { signal } = options
      const { power, shell } = open(name)
      if ((await power.status(signal)) === 'off' || (await power.freezer?.frozen(signal))) return 'silent'
      try {
        await shell.run(':', { signal })
        return 'accepts'
      } catch (error) {
        if (error instanceof AccessError) return 'refuses'
        throw error
      }
    },
    close() {
      for (const { transport } of nodes.values()) transport.close()
      if (clientContainer) disconnectClient(clientContainer)
      return access.close()
    },
  }
  return { ...access, ...replaced }
}

function openNode(name: string, { nodes }: Target): OpenNode {
  const container = attachedContainerOf(nodes.find(node => node.name === name) ?? {})
  if (!container) throw new AccessError('missing', `Haywire has not attached to a container for ${name}`)
  const transport = new ContainerTransport(name, container)
  const shell = rootShell(transport)
  return {
    transport,
    shell: notedShell(shell, name),
    power: containerPower(container, shell),
    control: containerControl(container),
  }
}
