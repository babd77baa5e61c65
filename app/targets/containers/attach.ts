// Attaches to the containers or pods that a target file names, after starting its compose project if there is none.
import { join } from 'node:path'
import type { Socket } from 'node:net'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { sidecarImageFolder } from '../../../harness/engine/attached/sidecar.ts'
import { ensureBase } from '../../../harness/engine/base.ts'
import type { Engine } from '../../../harness/engine/engine.ts'
import { ensureImage, imageOf } from '../../../harness/engine/images.ts'
import { findTestedEngine, openOwnEngine } from '../../../harness/engine/open.ts'
import { EngineUnfit } from '../../../harness/engine/unfit.ts'
import { codeEnding } from '../../../harness/host/code-ending.ts'
import { startHelper } from '../../../harness/host/helper-process.ts'
import { resolveNames } from '../../../harness/host/host-names.ts'
import { identityOf } from '../../../harness/host/process-identity.ts'
import { kubernetesOf, type Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { asUnfit, ExitError, exitCodes } from '../../exit.ts'
import { disksFor, type ProjectDisks } from './project-disks.ts'
import { withClients } from './clients.ts'
import { requireNoOtherMember } from '../compose/require-services.ts'
import {
  attachmentOf,
  attachmentsFolder,
  beginAttachment,
  release,
  updateAttachment,
  type Attachment,
  type Place,
} from './attachment.ts'
import {
  containersOf,
  existingDataOf,
  findProject,
  ownProject,
  startProject,
} from '../../../harness/engine/attached/compose.ts'
import { composeOverride } from '../../../harness/engine/attached/disks.ts'
import { attachNodes } from '../../../harness/engine/attached/nodes.ts'
import { withPods } from '../kubernetes/attach.ts'
import { surveyed } from '../kubernetes/survey.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { untilFormed } from './forming.ts'
import { untestedAmong } from './neighbours.ts'

export interface Attached<T extends Target = Target> extends AsyncDisposable {
  /** with the id and the addresses of each node's container */
  target: T
}

export interface AttachOptions {
  say(text: string): void
  signal: AbortSignal
  /** asks the user before a compose file is started on existing data; without it, that is only announced */
  confirm?: ((question: string) => Promise<boolean>) | undefined
}

/** How long a project that Haywire has started may take to become healthy, unless `limits.convergence` is longer. */
const formsWithinMs = 120_000
const keeperReadyMs = 60_000

/** Leaves a target without containers or pods as it is. Throws ExitError 3 if one of them cannot be a node. */
export async function attach<T extends Target>(target: T, options: AttachOptions): Promise<Attached<T>> {
  if (target.kubernetes) {
    const found = await surveyed(target, options.signal)
    const place = { kubernetes: kubernetesOf(found), pods: found.nodes.map(({ name }) => name) }
    return attachAt(place, found, ({ id }) => withPods(found, id, options), options)
  }
  if (!target.nodes.some(({ container }) => container)) return { target, [Symbol.asyncDispose]: async () => undefined }
  const engine = await engineFor(target, options).catch(asUnfit)
  return attachAt({ socket: engine.socket }, target, begun => withContainers(target, begun, engine, options), options)
}

/** Whatever `add` adds is removed when the result is disposed, if `add` fails, or if this process dies. */
async function attachAt<T extends Target>(
  place: Place,
  target: T,
  add: (attachment: Attachment) => Promise<T>,
  options: AttachOptions,
): Promise<Attached<T>> {
  const attachment = beginAttachment(target.name, place)
  let endKeeper: (() => void) | undefined
  const detach = async (): Promise<void> => {
    resolveNames({})
    const isReleased = await release(attachmentOf(target.name) ?? attachment).catch((cause: unknown) => {
      const why = `what Haywire added for ${target.name} could not be removed: ${messageOf(cause)}`
      throw new ExitError(exitCodes.unhealed, `${why}. Run \`haywire heal\`.`, { cause })
    })
    if (isReleased) endKeeper?.()
  }
  try {
    endKeeper = await startKeeper(attachment)
    return { target: await add(attachment), [Symbol.asyncDispose]: detach }
  } catch (error) {
    await detach()
    options.signal.throwIfAborted()
    return asUnfit(error)
  }
}

async function engineFor({ compose }: Target, { say }: AttachOptions): Promise<Engine> {
  const found = await findTestedEngine((engine, reason) => `${engine} cannot be tested: ${reason}`)
  if (found) return found
  if (compose !== undefined) return openOwnEngine(say)
  throw new EngineUnfit('no container engine answers. Start it, or set DOCKER_HOST to its socket')
}

/** Resolves with a function that ends the keeper. */
async function startKeeper({ target, id }: Attachment): Promise<() => void> {
  const program = join(import.meta.dirname, `keeper-process${codeEnding}`)
  const { child, pipe, ready } = await startHelper(program, [target, id], {
    called: 'the cleanup process of the containers',
    log: join(attachmentsFolder(), 'keeper.log'),
    readyLimitMs: keeperReadyMs,
  })
  await ready
  child.stdout?.destroy()
  child.unref()
  ;(pipe as Socket).unref()
  return () => void pipe.end()
}

async function withContainers<T extends Target>(
  target: T,
  attachment: Attachment,
  engine: Engine,
  { say, signal, confirm }: AttachOptions,
): Promise<T> {
  const { socket } = engine
  const { compose: file } = target
  const docker = dockerAt(socket)
  const base = await ensureBase(engine, say)
  const image = imageOf('sidecar', sidecarImageFolder, base)
  await ensureImage(engine, image, say)
  signal.throwIfAborted()

  const shared = { socket, image: image.tag, attachment: attachment.id }
  const usersProject = file === undefined ? undefined : await findProject(docker, file)
  const project = usersProject ?? ownProject(attachment.id)
  const starts = file !== undefined && usersProject === undefined
  if (usersProject !== undefined) say(`attaching to the compose project ${project}`)
  let disks: ProjectDisks | undefined
  if (starts) {
    say(`starting ${file} as the compose project ${project}, which is removed afterwards`)
    updateAttachment({ ...attachment, startsNodes: true })
    await startProject(file, {
      project,
      environment: { DOCKER_HOST: `unix://${socket}`, HAYWIRE_BASE_IMAGE: base.tag },
      spawned: ({ pid = 0 }) => updateAttachment({ ...attachment, startsNodes: true, compose: identityOf(pid) }),
      async created() {
        const data = await existingDataOf(docker, project)
        if (data.length > 0) {
          say(`the project can change existing data in ${data.join(', ')}`)
          if (confirm && !(await confirm('Start it on this data?'))) throw new Error(`${file} was not started`)
        }
        disks = await disksFor(target, shared, say)
        return disks && composeOverride(disks.byService)
      },
      signal,
    })
  }

  const services = file === undefined ? [] : await containersOf(docker, project)
  requireNoOtherMember(target, services)
  const nodes = await attachNodes(target.nodes, services, shared, disks?.byService)
  const containers = Object.fromEntries(nodes.map(({ name, container }) => [name, container.id]))
  const attached = await withClients({
    ...target,
    ...disks?.found,
    nodes,
    power: { ...target.power, driver: 'engine', socket, containers },
  })
  const withinMs = Math.max(formsWithinMs, target.bounds.convergenceMs ?? 0)
  const formed = starts ? await untilFormed(attached, { withinMs, say, signal }) : attached
  const untested = untestedAmong(await docker.listContainers(), attached as Partial<GenericTarget>)
  return { ...formed, ...(untested.length > 0 && { untested }) }
}
