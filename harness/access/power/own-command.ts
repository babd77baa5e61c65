// Runs the user's power and network commands with `sh -c`, and reports their output if they fail.
import { AccessError } from '../../access.ts'
import { runProgram } from './program.ts'
import { failedLineIn } from '../../text/failed-line.ts'
import { whyFailed } from '../../text/gist.ts'
import { stoppingAtFailure } from '../../text/strict-script.ts'

/** Returns the command's stdout. `called` names it in errors: `the power command for node-1`. */
export async function ownCommand(
  command: string,
  {
    called,
    env,
    folder,
    signal,
  }: { called: string; env: NodeJS.ProcessEnv; folder: string | undefined; signal: AbortSignal },
): Promise<string> {
  const script = stoppingAtFailure(command, { namesLine: true })
  const { code, killedBy, stdout, stderr } = await runProgram(['sh', '-c', script], {
    called: `${called} (${command})`,
    // virsh would otherwise translate the names of states.
    env: { ...env, LC_ALL: 'C' },
    cwd: folder,
    signal,
  })
  if (code === 0) return stdout
  const { rest, where } = failedLineIn(stderr)
  const ended = `exited with ${code ?? killedBy}${where}`
  throw new AccessError('broken', `${called} ${ended}: ${command}\n${whyFailed(stdout, rest)}`)
}

/** Ignores a command's failure if the wanted state holds anyway: `virsh start` fails for a running domain. */
export async function ordered<T>(order: Promise<T>, isSo: () => Promise<boolean>): Promise<T | undefined> {
  try {
    return await order
  } catch (error) {
    if (!(await isSo().catch(() => false))) throw error
    return undefined
  }
}
