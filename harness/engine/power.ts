// The Docker operations with which containers are powered, frozen and disconnected like machines.
import { messageOf } from '../text/error-text.ts'
import { dockerClient } from './client.ts'
import { endpointSettings, type CardIdentity } from './endpoint.ts'

/** A node that has this program runs it just before it loses power, to drop its unsynced writes. */
export const losePowerPath = '/usr/lib/haywire/lose-power'

/**
 * The kernel cannot freeze a process in the middle of some system calls, such as a read from a FUSE daemon that is
 * already frozen. On cgroup v1, runc then thaws the container and gives up after about half a second, so Haywire tries
 * again (https://github.com/opencontainers/runc/pull/2791).
 */
const freezeAttempts = 5

/** What the power driver needs from a container engine. */
export interface Containers {
  state(name: string): Promise<{
    running: boolean
    frozen: boolean
    /** the host's PID of its first process */ pid: number
    exitCode?: number
  }>
  /** Whether the engine deletes it when it stops, as with `docker run --rm`. */
  fleeting(name: string): Promise<boolean>
  /** Runs a command in it as root. */
  execute(name: string, command: string[]): Promise<{ code: number; output: string }>
  /** Sends SIGKILL to its first process, and resolves when the engine has registered the exit. */
  kill(name: string): Promise<void>
  start(name: string): Promise<void>
  /** Pauses all its processes until `thaw`. */
  freeze(name: string): Promise<void>
  thaw(name: string): Promise<void>
  /** Resolves when it is no longer running. */
  stopped(name: string): Promise<void>
  /** The networks that it is connected to, with its fixed addresses, even if it is stopped. */
  networks(name: string): Promise<{ network: string; address: string | undefined }[]>
  disconnect(name: string, network: string): Promise<void>
  connect(name: string, network: string, address: string, card?: CardIdentity): Promise<void>
}

export function dockerContainers(socketPath: string): Containers {
  const docker = dockerClient({ socketPath })
  return {
    async state(name) {
      const { State } = await docker.getContainer(name).inspect()
      return { running: State.Running, frozen: State.Paused, pid: State.Pid, exitCode: State.ExitCode }
    },
    async fleeting(name) {
      const { HostConfig } = await docker.getContainer(name).inspect()
      return HostConfig.AutoRemove === true
    },
    async execute(name, command) {
      const call = await docker
        .getContainer(name)
        .exec({ Cmd: command, User: 'root', AttachStdout: true, AttachStderr: true, Tty: true })
      const output = await call.start({ Tty: true })
      let text = ''
      for await (const chunk of output) text += String(chunk)
      const { ExitCode } = await call.inspect()
      return { code: ExitCode ?? -1, output: text }
    },
    async kill(name) {
      await docker.getContainer(name).kill({ signal: 'SIGKILL' })
    },
    async start(name) {
      await docker.getContainer(name).start()
    },
    async freeze(name) {
      for (let attempt = 1; ; attempt += 1)
        try {
          await docker.getContainer(name).pause()
          return
        } catch (error) {
          if (attempt === freezeAttempts || !messageOf(error).includes('unable to freeze')) throw error
        }
    },
    async thaw(name) {
      await docker.getContainer(name).unpause()
    },
    async stopped(name) {
      await docker.getContainer(name).wait()
    },
    async networks(name) {
      const { NetworkSettings } = await docker.getContainer(name).inspect()
      // A stopped container has only its requested address, and Podman reports only the actual one.
      return Object.entries(NetworkSettings.Networks).map(([network, { IPAMConfig, IPAddress }]) => ({
        network,
        address: (IPAMConfig as { IPv4Address?: string } | null)?.IPv4Address ?? (IPAddress || undefined),
      }))
    },
    async disconnect(name, network) {
      await docker.getNetwork(network).disconnect({ Container: name })
    },
    async connect(name, network, address, card) {
      await docker.getNetwork(network).connect({ Container: name, EndpointConfig: endpointSettings(address, card) })
    },
  }
}
