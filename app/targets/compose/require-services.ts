// Refuses nodes that do not match the compose project.
import { containersOf, findProject, serviceOf } from '../../../harness/engine/attached/compose.ts'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { whyNoContainer } from '../../../harness/engine/attached/nodes.ts'
import { findEngine } from '../../../harness/engine/open.ts'
import type { ComposeService, Target } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { nodesOf } from './nodes.ts'
import { servicesIfReadable } from './project.ts'

/** Throws ExitError 2 if the target lists a node that the project does not have. Starts nothing. */
export async function requireServices(target: Target): Promise<void> {
  const { compose: file, nodesChosenFrom } = target
  if (file === undefined || nodesChosenFrom) return
  const mistakeAmong = (services: string[]): string | undefined =>
    listedIn(target)
      .map(node => whyNoContainer(node, services))
      .find(Boolean)
  const declared = servicesIfReadable(file)
  const mistake = declared && mistakeAmong(nodesOf(declared).map(({ service }) => service))
  // The user may have started the project with more files, profiles or replicas.
  if (mistake && mistakeAmong(await startedFrom(file))) throw new ExitError(exitCodes.usage, `${file}: ${mistake}`)
}

/** Chosen nodes come from the file. A member that was started besides those could become primary unobserved. */
export function requireNoOtherMember(
  target: Target,
  containers: { State: string; Labels: Record<string, string> }[],
): void {
  const { nodesChosenFrom: declared } = target
  if (!declared) return
  const nodes = listedIn(target).map(({ service }) => service)
  const running = containers.filter(({ State }) => State === 'running').map(serviceOf)
  const countIn = (services: string[], service: string): number => services.filter(each => each === service).length
  const extra = running.find(
    service =>
      !declared.includes(service) || (nodes.includes(service) && countIn(running, service) > countIn(nodes, service)),
  )
  if (extra !== undefined)
    throw new ExitError(
      exitCodes.usage,
      `the project runs a container of ${extra} that ${target.compose} does not start, and it may be a node. ` +
        'List the `nodes` in the target file, or set COMPOSE_PROFILES',
    )
}

function listedIn({ nodes }: Target): ComposeService[] {
  return nodes.flatMap(({ container }) => (container && 'service' in container ? [container] : []))
}

async function startedFrom(file: string): Promise<string[]> {
  const engine = await findEngine().catch(() => undefined)
  const project = engine && (await findProject(dockerAt(engine.socket), file))
  return project ? (await containersOf(dockerAt(engine.socket), project)).map(serviceOf) : []
}
