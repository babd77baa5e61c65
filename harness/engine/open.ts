// Opens the host's container engine, or starts Haywire's own if there is none.
import { release } from 'node:os'
import { readIfThere } from '../host/read-file.ts'
import { dockerClient } from './client.ts'
import { Engine } from './engine.ts'
import {
  candidates,
  infoFrom,
  socketOf,
  unfitReason,
  type Candidate,
  type EngineInfo,
  type InfoAnswer,
} from './find.ts'
import { endForgottenTasks, privateSocket, startPrivate, stopPrivate } from './private.ts'
import { EngineUnfit } from './unfit.ts'

/** An engine normally answers in milliseconds, and within a second on a very busy host. */
const answerLimitMs = 5_000

/** Throws `EngineUnfit` if no engine can run a twin and none can be started. */
export async function openEngine(say: (line: string) => void): Promise<Engine> {
  return (await findEngine()) ?? openOwnEngine(say)
}

/** Opens Haywire's own engine even if there is another, and starts it if necessary. */
export async function openOwnEngine(say: (line: string) => void): Promise<Engine> {
  const socket = privateSocket()
  const answers = async (): Promise<boolean> => (await ask(socket)) !== undefined
  if (!(await answers())) await startPrivate(say, answers)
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
export async function findEngine(explain?: (engine: string, reason: string) => string): Promise<Engine | undefined> {
  const own = privateSocket()
  for (const candidate of candidates({ environment: process.env, readFile: readIfThere })) {
    const socket = socketOf(candidate.host)
    const called = `the container engine at ${candidate.host} (${candidate.from})`
    if (!socket) throw explain ? new EngineUnfit(explain(called, 'it is not on this host')) : elsewhere(candidate)
    const info = await ask(socket)
    if (info) {
      const reason = unfitReason(info, { kernel: release() })
      if (reason)
        throw new EngineUnfit(
          explain?.(called, reason) ??
            `${called} cannot run a twin: ${reason}. ` +
              'Set DOCKER_HOST to the socket of an engine that runs Linux containers on this host as root; ' +
              `with unix://${own}, Haywire starts its own`,
        )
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

function elsewhere({ host, from }: Candidate): EngineUnfit {
  return new EngineUnfit(
    `${from} names ${host === '' ? 'no engine that can be found' : host}, ` +
      "which is not a container engine on this host, so a twin's addresses would be unreachable. " +
      'Set DOCKER_HOST to a local socket, such as unix:///var/run/docker.sock',
  )
}

/** Undefined if no engine answers. Throws `EngineUnfit` if permission is denied. */
async function ask(socket: string): Promise<EngineInfo | undefined> {
  const docker = dockerClient({ socketPath: socket, timeout: answerLimitMs })
  try {
    return infoFrom((await docker.info()) as InfoAnswer)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EACCES')
      throw new EngineUnfit(
        `no permission to use the container engine at ${socket}: ` +
          'join its group (usually: sudo usermod -aG docker $USER, then log in again), or run this as root',
        { cause: error },
      )
    return undefined
  }
}
