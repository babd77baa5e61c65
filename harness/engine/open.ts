// Opens the host's container engine, or starts Haywire's own if there is none.
import { release } from 'node:os'
import { readIfThere } from '../host/read-file.ts'
import { messageOf } from '../text/error-text.ts'
import { dockerClient } from './client.ts'
import { Engine } from './engine.ts'
import { candidates, infoFrom, socketOf, unfitReason, type EngineInfo, type InfoAnswer } from './find.ts'
import { endForgottenTasks, privateSocket, startPrivate, stopPrivate } from './private.ts'
import { tryContainer, type Refusal } from './trial.ts'
import { EngineUnfit } from './unfit.ts'
import { haywireCommand } from '../host/installation.ts'

/** An engine normally answers in milliseconds, but one that systemd starts on demand first restores its containers. */
const answerLimitMs = 60_000
/** The errors that mean that nothing listens on a socket. EINVAL is for a path that is too long for one. */
const absent = ['ENOENT', 'ENOTDIR', 'ENOTSOCK', 'ECONNREFUSED', 'EINVAL']

/** Words a refusal, given a description of the engine. */
type Explain = (engine: string, reason: string) => string

const inContainer = `Run Haywire in a container on that engine: ${haywireCommand()} container run …`

/** Throws `EngineUnfit` if no engine can run a twin and none can be started. */
export async function openEngine(say: (line: string) => void): Promise<Engine> {
  return (await findTestedEngine()) ?? openOwnEngine(say)
}

/** Like `findEngine`, but an engine other than Haywire's own must also run a trial container. */
export async function findTestedEngine(explain?: Explain): Promise<Engine | undefined> {
  const engine = await findEngine(explain)
  if (engine && engine.socket !== privateSocket()) await requireWorking(engine, explain)
  return engine
}

/** Throws `EngineUnfit` unless a trial container starts, and this process can reach and see it. */
export async function requireWorking(engine: Engine, explain?: Explain): Promise<void> {
  const refusal = await tryContainer(engine)
  if (refusal) throw refused(engine.socket, refusal, explain)
}

/** Opens Haywire's own engine even if there is another, and starts it if necessary. */
export async function openOwnEngine(say: (line: string) => void): Promise<Engine> {
  const socket = privateSocket()
  const answers = async (): Promise<boolean> => (await ask(socket)) !== undefined
  if (!(await answers())) await startPrivate(say, () => answers().catch(() => false))
  const known = await dockerClient({ socketPath: socket }).listContainers({ all: true })
  endForgottenTasks(
    known.filter(({ State }) => State === 'created' || State === 'exited' || State === 'dead').map(({ Id }) => Id),
    say,
  )
  return new Engine(socket)
}

/**
 * Like `Engine.remove`, but also handles networks that the engine keeps because of moby/moby#42119. A restart fixes
 * that, so Haywire's own engine is restarted if it is idle and the user `asked` for the removal.
 */
export async function removeFrom(
  engine: Engine,
  own: Record<string, string>,
  { asked, say }: { asked: boolean; say: (line: string) => void },
): Promise<string[]> {
  const { removed, kept } = await engine.remove(own)
  if (kept.length === 0) return removed
  const idle =
    (await engine.containers({})).length === 0 && (await engine.networks({})).every(({ name }) => kept.includes(name))
  if (asked && idle && engine.socket === privateSocket()) {
    say(`restarting Haywire's own engine, which still counts deleted containers on ${kept.join(' and ')}`)
    await stopPrivate({ purge: false, say })
    const again = await (await openOwnEngine(say)).remove(own)
    return [...removed, ...again.removed]
  }
  say(
    `the container engine at ${engine.socket} cannot remove ${kept.join(' and ')}: ` +
      'it still counts deleted containers there (moby/moby#42119). Restart it when no twin is up, ' +
      'then run: haywire heal (or haywire lab down NAME for a persistent twin)',
  )
  return removed
}

/**
 * A running engine, if there is one; starts nothing. Throws `EngineUnfit` if the engine that it finds cannot run a
 * twin, or if the user chose one that does not answer, other than Haywire's own. `explain` words that for another use.
 */
export async function findEngine(explain?: Explain): Promise<Engine | undefined> {
  const own = privateSocket()
  for (const candidate of candidates({ environment: process.env, readFile: readIfThere })) {
    const socket = socketOf(candidate.host)
    const where = `${candidate.host} (${candidate.from})`
    if (candidate.host === '')
      throw new EngineUnfit(`${candidate.from} does not exist. Choose another with: docker context use NAME`)
    if (!socket) throw refused(where, { reason: 'it has no socket on this host', outOfReach: true }, explain)
    const info = await ask(socket)
    if (info) {
      const reason = unfitReason(info, { kernel: release() })
      // It is only out of reach if a process on its own kernel could use it.
      if (reason) throw refused(where, { reason, outOfReach: !unfitReason(info, { kernel: info.kernel }) }, explain)
      return new Engine(socket)
    }
    if (candidate.chosen && socket !== own)
      throw new EngineUnfit(
        `${candidate.from} names ${candidate.host}, but no container engine answers there: ` +
          'start it, or remove that setting so that Haywire finds another',
      )
  }
  return (await ask(own)) ? new Engine(own) : undefined
}

function refused(where: string, { reason, outOfReach }: Refusal, explain?: Explain): EngineUnfit {
  const engine = `the container engine at ${where}`
  const own = privateSocket()
  const another =
    'Set DOCKER_HOST to the socket of an engine that runs Linux containers on this host as root' +
    (where === own ? '' : `; with unix://${own}, Haywire starts its own`)
  return new EngineUnfit(
    `${explain?.(engine, reason) ?? `${engine} cannot run a twin: ${reason}`}. ${outOfReach ? inContainer : another}`,
  )
}

/** Undefined only if nothing listens. A slow or broken engine throws `EngineUnfit`, so that no second one is started. */
async function ask(socket: string): Promise<EngineInfo | undefined> {
  const docker = dockerClient({ socketPath: socket, timeout: answerLimitMs })
  try {
    return infoFrom((await docker.info()) as InfoAnswer)
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException
    if (absent.includes(code)) return undefined
    if (code === 'EACCES')
      throw new EngineUnfit(
        `no permission to use the container engine at ${socket}: ` +
          'join its group (usually: sudo usermod -aG docker $USER, then log in again), or run this as root',
        { cause: error },
      )
    throw new EngineUnfit(
      `the container engine at ${socket} is running, but failed or took more than ${answerLimitMs / 1000} s to ` +
        `answer: ${messageOf(error).trim()}. Check it with: docker --host unix://${socket} info`,
      { cause: error },
    )
  }
}
