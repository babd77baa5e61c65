// Recognizes the errors of a state or temporary folder that cannot be used, and names the variable that moves it.
import { tmpdir } from 'node:os'
import { stateDir } from '../../harness/host/state.ts'

const refusals = ['EACCES', 'EPERM', 'EROFS', 'ENOTDIR', 'ENOSPC', 'EDQUOT']

/** The next step for the user, if the error or one of its causes comes from such a folder. */
export function unusableFolderAdvice(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined
  const { code = '', syscall, path = '' } = error as NodeJS.ErrnoException
  if (path.startsWith(stateDir()) && (syscall === 'mkdir' || refusals.includes(code)))
    return `Haywire cannot write its state to ${stateDir()}. Set XDG_STATE_HOME to a folder that you can write.`
  if (syscall === 'mkdtemp' || path === tmpdir())
    return 'Haywire cannot write temporary files. Set TMPDIR to the short path of a folder that you can write.'
  return unusableFolderAdvice(error.cause)
}
