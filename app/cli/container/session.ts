// Runs one command in a container, next to a guardian container that heals its faults if it is killed.
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { basename, dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { stoppedSince } from '../../../harness/host/stopped.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { listenForInterrupts, type Interrupts } from '../../run/interrupts.ts'
import { changedFiles, copyIn, copyOut } from './copy.ts'
import type { DockerCommand } from './docker.ts'
import type { Inputs } from './inputs.ts'
import { isOutput } from './outputs.ts'
import { schemaPath } from '../../targets/schema-comment.ts'

interface Plan {
  docker: DockerCommand
  image: string
  /** the engine's socket on its own host */
  socket: string
  inputs: Inputs
  /** the command that heals what this one leaves */
  heal: string
  say: (line: string) => void
}

interface Session extends Plan {
  name: string
  guardian: string
  /** the volume's path, both on the engine's host and in the containers, so that bind mounts of its files work */
  root: string
  /** the project's copy */
  project: string
}

/** Holds Haywire's state and the copies of projects, so that a later container can heal what this one leaves. */
const volume = 'haywire'
/** The commands that are needed after `haywire stop`. */
const cleanUp = ['stop', 'heal', 'resume']

/** Resolves with the command's exit code, after its files are back in the current folder. */
export async function runSession(plan: Plan): Promise<number> {
  const { docker, image, inputs } = plan
  await docker.run(['volume', 'create', volume])
  const root = await docker.run(['volume', 'inspect', '--format={{.Mountpoint}}', volume])
  const name = `haywire-cli-${randomBytes(4).toString('hex')}`
  const project = join(root, name, basename(process.cwd()))
  const session = { ...plan, name, guardian: `${name}-guardian`, root, project }
  const inProject = ['--network=none', ...optionsOf(session), image]
  const removeCopy = (): Promise<unknown> =>
    docker
      .run(['run', ...inProject, 'rm', '-rf', dirname(project)])
      .catch((error: unknown) => plan.say(messageOf(error)))

  // The command in the container announces an interrupt itself.
  const interrupts =
    stoppedSince() && cleanUp.includes(inputs.words[0] ?? '') ? undefined : listenForInterrupts(() => undefined)
  using _listening = { [Symbol.dispose]: () => interrupts?.stop() }
  const endGuardian = await prepare(session).catch(async (error: unknown) => {
    await docker.run(['rm', '--force', name, session.guardian]).catch(() => undefined)
    await removeCopy()
    throw error
  })
  const code = exitCodeOf(await runCommand(session, interrupts), await endGuardian(), interrupts)
  const unhealed = code === exitCodes.unhealed
  if (unhealed) plan.say(`${name} may have left faults. Run: ${plan.heal}`)
  await copyResults(session, inProject).catch((cause: unknown) => {
    const message = `the results were not copied back, and are in ${project} on the engine's host: ${messageOf(cause)}`
    throw new ExitError(unhealed ? exitCodes.unhealed : exitCodes.inconclusive, message, { cause })
  })
  if (!unhealed) await removeCopy()
  return code
}

/** A node may have mounted a part of the copy. What it wrote during faults must not replace the user's data. */
async function copyResults({ docker, inputs, project, say }: Session, inProject: string[]): Promise<void> {
  const changed = await changedFiles(docker, inProject)
  const { own = [], other = [] } = Object.groupBy(changed, path => (isOutput(path, inputs) ? 'own' : 'other'))
  await copyOut(docker, inProject, own)
  if (own.length > 0) say(`Haywire's output in ${project} is now in the current folder`)
  if (other.length > 0)
    say(`changed files that were not copied back: ${other.length}, such as ${JSON.stringify(other[0])}`)
}

/** The options of every container of the session. The engine keeps no log, because output may be a whole archive. */
function optionsOf({ root, project }: Session): string[] {
  return [
    '--rm',
    '--log-driver=none',
    '--security-opt=label=disable',
    `--volume=${volume}:${root}`,
    `--workdir=${project}`,
  ]
}

/** Resolves with the exit code after healing, or undefined if contact with the guardian was lost. */
type EndGuardian = () => Promise<number | undefined>

/** Creates both containers with their files, and starts the guardian. */
async function prepare(session: Session): Promise<EndGuardian> {
  const { docker, image, socket, inputs, name, guardian, root, project } = session
  const own = [`DOCKER_HOST=unix://${socket}`, `XDG_STATE_HOME=${root}`, `HAYWIRE_TARGET_SCHEMA=${schemaPath()}`]
  const create = [
    'create',
    '--interactive',
    // Haywire probes containers at their addresses, and watches their processes.
    '--network=host',
    '--pid=host',
    ...optionsOf(session),
    // In the image /var/run is a link to /run, and Docker 28 refuses `docker cp` if a mount leads through it.
    `--mount=type=bind,source=${socket},target=${socket.replace(/^\/var\/run\//, '/run/')}`,
    ...[...inputs.variables, ...own].map(variable => `--env=${variable}`),
  ]
  const terminal = [process.stdin, process.stdout, process.stderr].every(({ isTTY }) => isTTY) ? ['--tty'] : []
  await docker.run([...create, ...terminal, `--name=${name}`, image, 'haywire', ...inputs.words])
  await docker.run([...create, `--name=${guardian}`, image, 'node', '/usr/local/lib/haywire-guardian', socket, name])
  const copies = [...inputs.project].map(([path, source]): [string, string] => [join(project, path), source])
  const links = [...inputs.links].map(([path, to]): [string, string] => [path, join(project, to)])
  await copyIn(docker, name, { files: [...inputs.outside, ...copies], links })
  await copyIn(docker, guardian, { files: [...inputs.outside], links })

  const child = docker.spawn(['start', '--interactive', guardian], { stdio: ['pipe', 'pipe', 'inherit'] })
  child.stdin?.on('error', () => undefined)
  const closed = once(child, 'close')
  const lines = createInterface(child.stdout as Readable)[Symbol.asyncIterator]()
  if ((await lines.next()).done)
    throw new ExitError(
      exitCodes.unfit,
      `the guardian did not start. Is ${socket} the engine's socket on its own host? See --socket`,
    )
  return async () => {
    child.stdin?.end()
    const { done, value } = await lines.next()
    await closed
    return done ? undefined : Number(value)
  }
}

/** Resolves with whether the docker command saw the container exit 0. */
async function runCommand({ docker, name, say }: Session, interrupts: Interrupts | undefined): Promise<boolean> {
  if (interrupts?.interrupted.aborted) return false
  say(`running in the container ${name}`)
  // A container that is still starting takes no signal, so it is removed.
  const interrupt = (): void =>
    void docker
      .run(['kill', '--signal=INT', name])
      .catch(() => docker.run(['rm', '--force', name]))
      .catch(() => undefined)
  for (const signal of [interrupts?.interrupted, interrupts?.abandoned]) signal?.addEventListener('abort', interrupt)
  const [code] = await once(docker.spawn(['start', '--interactive', name], { stdio: 'inherit' }), 'close')
  return code === 0
}

/** The guardian's code counts, because the docker command exits 1 for its own errors too. */
function exitCodeOf(sawPass: boolean, ofGuardian: number | undefined, interrupts: Interrupts | undefined): number {
  if (ofGuardian !== exitCodes.pass || sawPass) return ofGuardian ?? exitCodes.unhealed
  // The engine also reports 0 for a container that never started.
  return interrupts?.interrupted.aborted ? exitCodes.interrupted : exitCodes.inconclusive
}
