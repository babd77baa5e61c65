// Starts the single-service containers around a cluster with testcontainers. Cluster nodes need more than it supports
// (several networks, devices, saved images), so engine.ts creates them.
import { GenericContainer, getContainerRuntimeClient, PullPolicy, Wait } from 'testcontainers'
import { endpointSettings } from './endpoint.ts'
import { labels } from './engine.ts'
import type { InjectedFile } from './archives.ts'

export interface SmallPlan {
  name: string
  hostname: string
  image: string
  network: string
  /** its fixed address on that network */
  address: string
  command: readonly string[]
  capabilities: readonly string[]
  files: readonly InjectedFile[]
  /** mount the engine's socket at /engine.sock, so that it can control other containers */
  switches: boolean
  /** folders of this host to mount */
  mounts: readonly { source: string; target: string }[]
  /** text that it prints when it is ready */
  ready: string
}

/** The startup timeout, which allows for a busy host. */
const startLimitMs = 60_000

/** testcontainers has no option for a fixed IP address. */
class SmallContainer extends GenericContainer {
  withAddress(network: string, address: string): this {
    this.createOpts.NetworkingConfig = { EndpointsConfig: { [network]: endpointSettings(address) } }
    return this.withNetworkMode(network)
  }
}

/** Starts a container and waits until it is ready. */
export async function startSmall(socket: string, plan: SmallPlan, own: Record<string, string>): Promise<void> {
  await useEngine(socket)
  await new SmallContainer(plan.image)
    .withName(plan.name)
    .withHostname(plan.hostname)
    .withAddress(plan.network, plan.address)
    .withCommand([...plan.command])
    .withAddedCapabilities(...plan.capabilities)
    .withTmpFs({ '/run': '', '/tmp': '' })
    .withBindMounts([...plan.mounts, ...(plan.switches ? [{ source: socket, target: '/engine.sock' }] : [])])
    // SELinux would deny access to these mounts, and relabelling them would change the host.
    .withSecurityOpt('label=disable')
    .withLabels({ [labels.ours]: 'container', ...own })
    .withCopyContentToContainer(
      plan.files.map(({ path, content, mode }) => ({ content: Buffer.from(content), target: path, mode })),
    )
    // Haywire removes its containers by label, so no reaper image is needed.
    .withAutoCleanup(false)
    .withPullPolicy(PullPolicy.neverPull())
    .withWaitStrategy(Wait.forLogMessage(plan.ready))
    .withStartupTimeout(startLimitMs)
    .start()
}

let engineInUse: Promise<void> | undefined

/** testcontainers finds an engine once, from the environment, and then keeps using it. */
function useEngine(socket: string): Promise<void> {
  engineInUse ??= findIt({
    DOCKER_HOST: `unix://${socket}`,
    // Otherwise, inside a container, it looks for the host on the default bridge, which Haywire's engine lacks.
    TESTCONTAINERS_HOST_OVERRIDE: 'localhost',
  })
  return engineInUse
}

async function findIt(environment: Record<string, string>): Promise<void> {
  const before = Object.keys(environment).map(name => [name, process.env[name]] as const)
  Object.assign(process.env, environment)
  try {
    await getContainerRuntimeClient()
  } finally {
    for (const [name, value] of before)
      if (value === undefined) delete process.env[name]
      else process.env[name] = value
  }
}
