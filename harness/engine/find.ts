// Lists the container engines to try, and checks that one runs its containers on this host.
import { createHash } from 'node:crypto'
import { homedir } from 'node:os'
import { join } from 'node:path'

export interface HostEnvironment {
  environment: Record<string, string | undefined>
  /** undefined when there is no such file */
  readFile(path: string): string | undefined
}

export interface Candidate {
  /** the address as configured, usually `unix:///…` */
  host: string
  /** where the address comes from, for messages */
  from: string
  /** the user chose it, so there is no fallback if it does not answer */
  chosen: boolean
}

const usualSockets = ['/var/run/docker.sock', '/run/docker.sock']

/** DOCKER_HOST, then the current docker context, then the default sockets, like the docker command. */
export function candidates({ environment, readFile }: HostEnvironment): Candidate[] {
  if (environment.DOCKER_HOST) return [{ host: environment.DOCKER_HOST, from: 'DOCKER_HOST', chosen: true }]
  const context = contextHost({ environment, readFile })
  if (context) return [context]
  return usualSockets.map(path => ({ host: `unix://${path}`, from: 'the usual socket', chosen: false }))
}

function contextHost({ environment, readFile }: HostEnvironment): Candidate | undefined {
  const folder = environment.DOCKER_CONFIG || join(environment.HOME ?? homedir(), '.docker')
  const name = environment.DOCKER_CONTEXT || field(readFile(join(folder, 'config.json')), 'currentContext')
  if (!name || name === 'default') return undefined
  const description = readFile(
    join(folder, 'contexts', 'meta', createHash('sha256').update(name).digest('hex'), 'meta.json'),
  )
  const host = field(description, 'Endpoints', 'docker', 'Host')
  return { host: host ?? '', from: `the docker context ${name}`, chosen: true }
}

function field(json: string | undefined, ...path: string[]): string | undefined {
  if (json === undefined) return undefined
  try {
    let value: unknown = JSON.parse(json)
    for (const key of path) value = (value as Record<string, unknown> | undefined)?.[key]
    return typeof value === 'string' ? value : undefined
  } catch {
    return undefined
  }
}

/** The path of a Unix socket, or undefined for an address that may be remote. */
export function socketOf(host: string): string | undefined {
  return /^unix:\/\/(\/.+)$/.exec(host)?.[1]
}

/** What an engine reports about itself. */
export interface EngineInfo {
  operatingSystem: string
  osType: string
  kernel: string
  rootless: boolean
  /** container users are mapped to other users on this host (userns-remap) */
  mapsUsers: boolean
  /** Podman's version, if the engine is Podman */
  podman?: string | undefined
}

/** The relevant fields of the response to `GET /info`. */
export interface InfoAnswer {
  OperatingSystem?: string
  OSType?: string
  KernelVersion?: string
  SecurityOptions?: string[] | null
  ServerVersion?: string
  /** only Podman has these two; before 4.6 it omits `rootless` from the security options */
  Rootless?: boolean
  BuildahVersion?: string
}

export function infoFrom(answer: InfoAnswer): EngineInfo {
  const has = (option: string): boolean =>
    (answer.SecurityOptions ?? []).some(each => each.split(',').includes(`name=${option}`))
  return {
    operatingSystem: answer.OperatingSystem ?? '',
    osType: answer.OSType ?? '',
    kernel: answer.KernelVersion ?? '',
    rootless: answer.Rootless === true || has('rootless'),
    mapsUsers: has('userns'),
    podman: answer.BuildahVersion === undefined ? undefined : answer.ServerVersion,
  }
}

/** What rules the engine out by its own report. Only a trial container (trial.ts) shows that it works. */
export function unfitReason(engine: EngineInfo, host: { kernel: string }): string | undefined {
  if (engine.osType !== 'linux') return `it runs ${engine.osType} containers, not Linux ones`
  if (engine.kernel !== host.kernel)
    return `its kernel (${engine.kernel}) differs from this host's (${host.kernel}): it is a remote or virtual machine`
  if (engine.rootless) return 'it is rootless: this host cannot reach the addresses of its containers'
  // A container can opt out of the mapping, but its files still belong to the mapped users, which sshd, sudo and
  // PostgreSQL refuse (docs.docker.com/engine/security/userns-remap).
  if (engine.mapsUsers)
    return "it remaps the users of its containers (userns-remap), but a twin's nodes need an unrestricted root"
  return undefined
}
