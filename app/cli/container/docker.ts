// Calls the docker command, which knows the user's contexts, TLS certificates and SSH settings.
import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { findEngine, openOwnEngine } from '../../../harness/engine/open.ts'
import { EngineUnfit } from '../../../harness/engine/unfit.ts'
import { findProgram } from '../../../harness/host/programs.ts'

export interface DockerCommand {
  /** the engine's socket, if its host is this machine */
  socket: string | undefined
  /** By default the process has its own session, so that Ctrl-C does not reach it. */
  spawn(words: string[], options?: SpawnOptions): ChildProcess
  /** Resolves with its output. Throws `EngineUnfit` if it fails. */
  run(words: string[], options?: SpawnOptions): Promise<string>
}

export async function openDocker(say: (line: string) => void): Promise<DockerCommand> {
  const program = findProgram('docker')
  if (!program) throw new EngineUnfit('`container` needs the docker command, which is not installed')
  const socket = process.platform === 'linux' ? await localSocket(say) : undefined
  const host = socket === undefined ? [] : ['--host', `unix://${socket}`]
  const start: DockerCommand['spawn'] = (words, options) =>
    spawn(program, [...host, ...words], { detached: true, ...options })
  return {
    socket,
    spawn: start,
    async run(words, options) {
      const child = start(words, options)
      const [output] = await Promise.all([
        child.stdout ? text(child.stdout) : '',
        succeeded(child, `docker ${words[0]}`),
      ])
      return output.trim()
    },
  }
}

/** Throws `EngineUnfit` with the end of its error output unless the process exits 0. */
export async function succeeded(child: ChildProcess, called: string): Promise<void> {
  const [errors, [code]] = await Promise.all([child.stderr ? text(child.stderr) : '', once(child, 'close')])
  if (code !== 0) throw new EngineUnfit(`${called} failed: ${errors.trim().split('\n').slice(-20).join('\n')}`)
}

/** The docker command does not know Haywire's own engine. If there is no engine on this machine, it finds another. */
async function localSocket(say: (line: string) => void): Promise<string | undefined> {
  try {
    return ((await findEngine()) ?? (await openOwnEngine(say))).socket
  } catch (error) {
    if (error instanceof EngineUnfit) return undefined
    throw error
  }
}
