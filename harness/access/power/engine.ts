// The power driver for containers. Powering off takes all links down, drops unsynced writes, and kills every process.
import { setTimeout as pause } from 'node:timers/promises'
import { z } from 'zod'
import { AccessError, type Freezer, type Power } from '../../access.ts'
import { ownDisks } from '../../engine/disks/own-disks.ts'
import { startNetworkHelper } from '../../engine/network-helper.ts'
import { dockerContainers, losePowerPath, type Containers } from '../../engine/power.ts'
import { identityOf } from '../../host/process-identity.ts'
import { engineCards } from './cards.ts'
import type { Driver } from './driver.ts'
import { dockerRestarter } from '../../engine/restarter.ts'

/** Killing a container's processes takes about 80 ms. After this long, one of them is unkillable. */
const deathLimitMs = 10_000

/** reboot(2) in a container ends its first process as if by SIGHUP; a power-off does so by SIGINT. */
const rebootExitCode = 129

/** Every twin's node provides this command. */
const reinstallCommand = '/usr/lib/haywire/reinstall'

const eachLink = 'for link in /sys/class/net/*; do name=${link##*/}; [ "$name" = lo ] && continue;'
// Take the links down first: killed processes would close their connections, which a real power loss does not do.
const linksDown = `${eachLink} ip link set dev "$name" down || exit 1; done`
const anyLinkDown = `${eachLink} [ $(($(cat "$link/flags") & 1)) = 0 ] && exit 1; done; exit 0`
// A frozen container shares the host's running kernel, which would still answer for the VIP. So drop all its packets.
const muteTable = 'netdev haywire_frozen'
const muteChain = `add chain ${muteTable} \${hook}_$name { type filter hook $hook device \\"$name\\" priority -600; policy drop; }`
const mute = `rules='add table ${muteTable}'; ${eachLink} for hook in ingress egress; do rules="$rules; ${muteChain}"; done; done; nft "$rules"`
// Mute all links at once: a node that sees its first link go down would hand its role over through the second.
const muteAnyhow = `{ ${mute} || iptables -I OUTPUT ! -o lo -j DROP; } 2>/dev/null`
const losePower = `${muteAnyhow}; ${linksDown}; [ ! -e ${losePowerPath} ] || exec ${losePowerPath}`
export const unmute = `nft delete table ${muteTable} 2>/dev/null; exit 0`

const schema = z.strictObject({
  driver: z.literal('engine').describe('`engine` controls the containers that `haywire lab up` started.'),
  socket: z.string().min(1).describe("The path of the container engine's socket."),
  containers: z.record(z.string(), z.string()).describe("Each node's container, by the node's name."),
})

export type EngineSettings = z.infer<typeof schema> & {
  /** the nodes are a user's containers, which `access/container/` controls; a target file has no such key */
  sidecars?: true
}

export const engine = {
  schema,
  can: ({ sidecars }) => (sidecars ? ['freezer'] : ['freezer', 'reinstall']),
  // A twin that is not up yet has no containers.
  machineOf: ({ containers }, node) => `container ${containers[node] ?? node}`,
  plan(_settings, node, action) {
    const verbs = {
      off: 'take down the links of, and then kill,',
      on: 'start',
      freeze: 'pause and disconnect',
      thaw: 'unpause and reconnect',
      status: 'inspect',
      frozen: 'inspect',
    }
    return `with the container engine: ${verbs[action]} the container of ${node}`
  },
  open({ socket, containers }, node) {
    const container = containers[node]
    if (container === undefined) throw new AccessError('missing', `the power driver names no container for ${node}`)
    const disks = ownDisks({ socket, container, folderOf: directory => directory })
    const { freezer, ...power } = enginePower(dockerContainers(socket), container)
    return {
      ...power,
      freezer: { ...freezer, freeze: (signal: AbortSignal) => freezeTwinNode(socket, container, signal) },
      disks,
      restarter: dockerRestarter(socket, container),
    }
  },
} satisfies Driver<EngineSettings>

/**
 * Pauses the node before it drops its packets. A twin may mount shared storage with FUSE, whose requests get no answer
 * without a network, and the kernel cannot pause a process that waits for one.
 */
async function freezeTwinNode(socket: string, name: string, signal: AbortSignal): Promise<void> {
  const containers = dockerContainers(socket)
  await using helper = await startNetworkHelper(socket, name)
  signal.throwIfAborted()
  await containers.freeze(name)
  requireMuted(name, await containers.execute(helper.id, ['sh', '-c', mute]))
}

function requireMuted(name: string, { code, output }: { code: number; output: string }): void {
  if (code !== 0) throw new Error(`${name} cannot be frozen, because its packets cannot be dropped: ${output.trim()}`)
}

export function enginePower(containers: Containers, name: string): Power & Required<Pick<Power, 'freezer'>> {
  async function status(): Promise<'on' | 'off'> {
    const { running, pid } = await containers.state(name)
    return running && identityOf(pid) !== undefined ? 'on' : 'off'
  }

  async function requireReturn(): Promise<void> {
    if (await containers.fleeting(name))
      throw new AccessError(
        'missing',
        `the container ${name} was started with --rm, so powering it off would delete it. Start it without --rm`,
      )
  }

  async function off(signal: AbortSignal): Promise<void> {
    const { running, frozen, pid } = await containers.state(name)
    if (!running) return
    signal.throwIfAborted()
    // Thaw first, as a frozen container cannot run the command that takes its links down.
    if (frozen) await containers.thaw(name)
    const prepared = await containers.execute(name, ['sh', '-c', losePower])
    // Do not abort from here on: with its links down, the container recovers only by being killed and restarted.
    const noted = containers.kill(name)
    await Promise.race([noted, untilGone(pid)])
    noted.catch(() => undefined)
    if (identityOf(pid) !== undefined) throw new Error(`${name}: its first process ${pid} survived SIGKILL`)
    if (prepared.code !== 0)
      throw new Error(`${name}: it was killed with its links or disks still up: ${prepared.output.trim()}`)
  }

  async function on(): Promise<void> {
    const { running, pid } = await containers.state(name)
    if (running && identityOf(pid) !== undefined) {
      // If the links are down but the processes run, an earlier power-off died halfway. Finish it first.
      if ((await containers.execute(name, ['sh', '-c', anyLinkDown])).code === 0) return
      await containers.kill(name)
    }
    await containers.stopped(name)
    await containers.start(name)
  }

  async function finishReboot(): Promise<boolean> {
    const { running, exitCode } = await containers.state(name)
    if (!running && exitCode === rebootExitCode) await containers.start(name)
    // The engine registers an exit a moment after the process has gone. Until then it may be a reboot.
    return running || exitCode === rebootExitCode
  }

  async function reinstall(signal: AbortSignal): Promise<void> {
    const { code, output } = await containers.execute(name, [reinstallCommand])
    if (code !== 0) throw new Error(`${name} could not be reinstalled: ${output.trim()}`)
    signal.throwIfAborted()
    await off(signal)
    await on()
  }

  const freezer: Freezer = {
    frozen: async () => (await containers.state(name)).frozen,
    async freeze() {
      requireMuted(name, await containers.execute(name, ['sh', '-c', mute]))
      await containers.freeze(name)
    },
    async thaw() {
      if ((await containers.state(name)).frozen) await containers.thaw(name)
      await containers.execute(name, ['sh', '-c', unmute])
    },
  }

  return { status, requireReturn, off, on, finishReboot, reinstall, freezer, cards: engineCards(containers, name) }
}

async function untilGone(pid: number): Promise<void> {
  const limit = performance.now() + deathLimitMs
  while (identityOf(pid) !== undefined && performance.now() < limit) await pause(2)
}
