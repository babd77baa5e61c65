// Asks Compose for the services of a file, with its overrides, `extends`, variables and profiles applied.
import { spawnSync } from 'node:child_process'
import { dirname, join, relative, resolve } from 'node:path'
import { parseEnv, stripVTControlCharacters } from 'node:util'
import { parse } from 'yaml'
import { findCompose, installCompose, withOverride } from '../../../harness/engine/attached/compose.ts'
import { readIfThere } from '../../../harness/host/read-file.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { newVolumesOf, type Mounting } from './volumes.ts'
import { portsOf, type Listening, type Port } from './ports.ts'
import { composeFiles, ComposeTooOld, type ComposeFiles } from '../../../harness/engine/attached/compose-files.ts'

/** A service that `compose up` starts. Its command and environment may contain secrets. */
export interface Service {
  name: string
  /** its image, or else what it is built from */
  image: string
  /** its entrypoint and command; empty if it runs those of the image */
  command: string
  environment: Record<string, unknown>
  replicas: number
  dependsOn: string[]
  /** another service waits until it has exited */
  isAwaited: boolean
  /** where it has volumes of its own that start empty */
  newVolumes: string[]
  ports: Port[]
  /** the names and fixed addresses by which other containers reach it */
  hosts: string[]
  /** it uses the network of the host or another container */
  sharesNetwork: boolean
}

interface Printed extends Mounting, Listening {
  container_name?: string
  hostname?: string
  network_mode?: string
  networks?: Record<string, { aliases?: string[]; ipv4_address?: string } | null>
  image?: string
  build?: { context?: string; dockerfile?: string; target?: string }
  entrypoint?: string | string[] | null
  command?: string | string[] | null
  environment?: Record<string, unknown>
  profiles?: string[]
  scale?: number
  deploy?: { replicas?: number }
  depends_on?: Record<string, { condition?: string }>
}

const answersWithinMs = 60_000

/** Needs no container engine. Throws ExitError 2 if Compose is missing or refuses the file. */
export function servicesOf(path: string): Service[] {
  const file = resolve(path)
  const [program, ...words] = findCompose() ?? []
  if (program === undefined)
    throw new ExitError(exitCodes.usage, `Compose is needed to find the nodes in ${file}. ${installCompose}`)
  using files = filesFor([program, ...words], file)
  const { status, stdout, stderr, error } = spawnSync(
    program,
    [...words, '-p', 'haywire', ...files.options, 'config'],
    {
      cwd: dirname(file),
      // The real image is built only when the project starts.
      env: { ...process.env, HAYWIRE_BASE_IMAGE: 'haywire/base', COMPOSE_PROJECT_NAME: 'haywire' },
      encoding: 'utf8',
      timeout: answersWithinMs,
    },
  )
  if (status !== 0) {
    const why =
      error?.message ?? files.explained(stripVTControlCharacters(stderr).trim()).split('\n').slice(-5).join('\n')
    throw new ExitError(exitCodes.usage, `Compose cannot read ${file}:\n${why}`)
  }
  const services = servicesIn(stdout, dirname(file))
  if (services.length > 0) return services
  throw new ExitError(exitCodes.usage, `${file} starts no service. If it has profiles, set COMPOSE_PROFILES`)
}

/** Undefined if Compose cannot tell: a running project can be tested without Compose and the file's variables. */
export function servicesIfReadable(path: string): Service[] | undefined {
  try {
    return servicesOf(path)
  } catch (error) {
    if (error instanceof ExitError) return undefined
    throw error
  }
}

/** Parses `compose config`. Compose 1, which prints no project name, also prints the services of inactive profiles. */
export function servicesIn(config: string, folder: string): Service[] {
  const project = Object(parse(config, { maxAliasCount: -1 })) as { name?: string; services?: Record<string, Printed> }
  const started = Object.entries(project.services ?? {}).filter(
    ([, { profiles = [] }]) =>
      project.name !== undefined ||
      profiles.length === 0 ||
      activeProfiles(folder).some(profile => profiles.includes(profile)),
  )
  return started
    .map(([name, { image, build, entrypoint, command, environment = {}, scale, deploy, ...rest }]) => ({
      name,
      image: image ?? [relative(folder, build?.context ?? folder), build?.dockerfile, build?.target].join(' ').trim(),
      command: [entrypoint ?? [], command ?? []].flat().join(' '),
      environment,
      replicas: deploy?.replicas ?? scale ?? 1,
      newVolumes: newVolumesOf(name, project),
      ports: portsOf(rest),
      hosts: [name, ...otherHostsOf(rest)],
      sharesNetwork: /^(?:host$|service:|container:)/.test(rest.network_mode ?? ''),
      dependsOn: Object.keys(rest.depends_on ?? {}),
      isAwaited: started.some(([, other]) => other.depends_on?.[name]?.condition === 'service_completed_successfully'),
    }))
    .filter(({ replicas }) => replicas > 0)
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
}

function filesFor(command: [string, ...string[]], file: string): ComposeFiles {
  try {
    return composeFiles(command, withOverride(file))
  } catch (cause) {
    throw cause instanceof ComposeTooOld ? new ExitError(exitCodes.usage, cause.message, { cause }) : cause
  }
}

function otherHostsOf({ container_name: container, hostname, networks = {} }: Printed): string[] {
  const onNetworks = Object.values(networks).flatMap(network => [network?.ipv4_address, ...(network?.aliases ?? [])])
  return [container, hostname, ...onNetworks].flatMap(host => host || [])
}

function activeProfiles(folder: string): string[] {
  const { COMPOSE_PROFILES = '' } = { ...parseEnv(readIfThere(join(folder, '.env')) ?? ''), ...process.env }
  return COMPOSE_PROFILES.split(',')
}
