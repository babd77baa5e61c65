// Finds the containers of a compose file, starts the file as a project of Haywire's own, and removes such a project.
import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, isAbsolute, join } from 'node:path'
import type Docker from 'dockerode'
import { ignoring } from './docker.ts'
import { dataVolumesOf } from './data-volumes.ts'
import { existingData, lastingMounts, withBoundFolders } from './existing-data.ts'
import { findProgram } from '../../host/programs.ts'
import { privateSocket } from '../private.ts'
import { composeFiles, contentsOf } from './compose-files.ts'
import { withLocalNames } from './local-names.ts'

export const composeLabels = {
  project: 'com.docker.compose.project',
  service: 'com.docker.compose.service',
  files: 'com.docker.compose.project.config_files',
  folder: 'com.docker.compose.project.working_dir',
  number: 'com.docker.compose.container-number',
  oneOff: 'com.docker.compose.oneoff',
} as const

/** The name of the project that the attachment with this id starts. */
export const ownProject = (id: string): string => `haywire-${id}`
const ownProjects = /^haywire-[0-9a-f]{8}$/

/** The project that the user has made from this file, if any. Rejects if there are several. */
export async function findProject(docker: Docker, file: string): Promise<string | undefined> {
  const all = await docker.listContainers({ all: true, filters: { label: [composeLabels.project] } })
  const projects = new Set(
    all
      .flatMap(({ Labels }) => (isMadeFrom(file, Labels) && Labels[composeLabels.project]) || [])
      .filter(project => !ownProjects.test(project)),
  )
  if (projects.size <= 1) return [...projects][0]
  throw new Error(
    `several compose projects use ${file}: ${[...projects].sort().join(', ')}. ` +
      'Name each node with `container` instead of `compose` and `service`.',
  )
}

/** Compose 1 records a path as it was typed, and the folder of the first file. */
export function isMadeFrom(file: string, labels: Record<string, string>): boolean {
  const real = realpathSync(file)
  const paths = labels[composeLabels.files]?.split(',') ?? []
  return paths
    .filter(path => isAbsolute(path) || dirname(path) === dirname(paths[0] ?? ''))
    .map(path => (isAbsolute(path) ? path : join(labels[composeLabels.folder] ?? '/', basename(path))))
    .some(path => existsSync(path) && realpathSync(path) === real)
}

/** The containers of a project's services, without those of `compose run`. */
export async function containersOf(docker: Docker, project: string): Promise<Docker.ContainerInfo[]> {
  const all = await docker.listContainers({ all: true, filters: { label: [`${composeLabels.project}=${project}`] } })
  return all.filter(({ Labels }) => Labels[composeLabels.oneOff] !== 'True')
}

export function serviceOf({ Labels }: Pick<Docker.ContainerInfo, 'Labels'>): string {
  return Labels[composeLabels.service] ?? ''
}

interface Start {
  project: string
  environment: Record<string, string>
  /** called with the compose command, which leads a process group */
  spawned(child: ChildProcess): void
  /**
   * Called once the containers exist; if it rejects, none of them starts. It may resolve with the content of one more
   * compose file, which overrides the others.
   */
  created?(): Promise<object | undefined>
  signal: AbortSignal
}

/** Runs `compose up`. Rejects with the end of its output if it fails. */
export async function startProject(file: string, start: Start): Promise<void> {
  const { project, environment, spawned, signal } = start
  const isOwnEngine = (environment.DOCKER_HOST ?? process.env.DOCKER_HOST) === `unix://${privateSocket()}`
  const [program, ...words] = await composeCommand()
  const added = join(tmpdir(), `${project}-${process.pid}.json`)
  using _added = { [Symbol.dispose]: () => rmSync(added, { force: true }) }
  using files = composeFiles([program, ...words], withOverride(file))
  const up = async (how: string, more?: object): Promise<void> => {
    const override = isOwnEngine ? withLocalNames(contentsOf(withOverride(file)), more) : more
    rmSync(added, { force: true })
    if (override) writeFileSync(added, JSON.stringify(override), { flag: 'wx' })
    const options = ['--project-name', project, ...files.options, ...(override ? ['--file', added] : [])]
    const child = spawn(program, [...words, ...options, 'up', how], {
      cwd: dirname(file),
      // Only Compose 2 sets the project's name by itself.
      env: { ...process.env, COMPOSE_PROJECT_NAME: project, ...environment },
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    spawned(child)
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(-2000)))
    const [code] = (await once(child, 'close', { signal })) as [number | null]
    if (code !== 0) throw new Error(`${file} did not start:\n${files.explained(output.trim())}`)
  }
  await up('--no-start')
  await up('--detach', await start.created?.())
}

/** Names the user's data that a project would write to once it starts. Rejects if a running container uses it. */
export async function existingDataOf(docker: Docker, project: string): Promise<string[]> {
  const own = await volumesOf(docker, project)
  const containers = await resolved(docker, await containersOf(docker, project))
  const mounts = containers.flatMap(container => lastingMounts(container, own))
  return existingData(mounts, await resolved(docker, await docker.listContainers()))
}

/** Where these services of a new project keep their data; nowhere if that is not certain. */
export async function dataVolumesIn(docker: Docker, project: string, services: string[]): Promise<string[]> {
  const containers = await resolved(docker, await containersOf(docker, project))
  const nodes = containers.filter(container => services.includes(serviceOf(container)))
  return dataVolumesOf(nodes, { containers, ownVolumes: await volumesOf(docker, project) })
}

/**
 * Removes what has the label of a project that Haywire started. `compose down --volumes` would also delete a volume
 * that existed before, if the file gives it a fixed name.
 */
export async function removeProject(docker: Docker, project: string): Promise<void> {
  if (!ownProjects.test(project)) throw new Error(`Haywire did not start the compose project ${project}`)
  const filters = { label: [`${composeLabels.project}=${project}`] }
  const containers = await docker.listContainers({ all: true, filters })
  const volumes = await volumesOf(docker, project)
  // A forced removal is a crash, which must not happen to data that stays.
  const withData = (await resolved(docker, containers)).filter(
    container => lastingMounts(container, volumes).length > 0,
  )
  await Promise.all(withData.map(({ Id }) => docker.getContainer(Id).stop().catch(ignoring(304, 404))))
  await Promise.all(containers.map(({ Id }) => docker.getContainer(Id).remove({ force: true, v: true }).catch(gone)))
  for (const { Id } of await docker.listNetworks({ filters })) await docker.getNetwork(Id).remove().catch(gone)
  for (const name of volumes) await docker.getVolume(name).remove().catch(gone)
  // Compose names a built image after the project, unless the file names it. Its layers stay as a build cache.
  for (const { RepoTags } of await docker.listImages({ filters: { reference: [`${project}*`] } }))
    for (const tag of (RepoTags ?? []).filter(name => name.startsWith(project)))
      await docker.getImage(tag).remove({ noprune: true }).catch(gone)
}

const gone = ignoring(404)

async function resolved(docker: Docker, containers: Docker.ContainerInfo[]): Promise<Docker.ContainerInfo[]> {
  return withBoundFolders(containers, (await docker.listVolumes()).Volumes ?? [])
}

async function volumesOf(docker: Docker, project: string): Promise<string[]> {
  const { Volumes } = await docker.listVolumes({ filters: { label: [`${composeLabels.project}=${project}`] } })
  return (Volumes ?? []).map(({ Name }) => Name)
}

export const installCompose =
  "Install docker-compose on Debian, docker-compose-v2 on Ubuntu, or docker-compose-plugin with Docker's packages"

/** The plugin if there is one, or else the separate program. */
export function findCompose(): [string, ...string[]] | undefined {
  const docker = findProgram('docker')
  if (docker && spawnSync(docker, ['compose', 'version']).status === 0) return [docker, 'compose']
  const standalone = findProgram('docker-compose')
  return standalone ? [standalone] : undefined
}

/** Rejects if Compose is not installed. */
export async function composeCommand(): Promise<[string, ...string[]]> {
  const command = findCompose()
  if (command) return command
  throw new Error(
    'the compose project is not running, and neither `docker compose` nor `docker-compose` is installed to start it. ' +
      installCompose,
  )
}

/** Compose adds the override file to a file with the usual name, but not if that is given with --file. */
export function withOverride(file: string): string[] {
  const stem = /^(.*\/(?:docker-)?compose)\.ya?ml$/.exec(file)?.[1]
  const overrides = stem === undefined ? [] : ['yml', 'yaml'].map(ending => `${stem}.override.${ending}`)
  return [file, ...overrides.filter(path => existsSync(path)).slice(0, 1)]
}
