// The `haywire` command: parses the arguments, runs the command and turns errors into exit codes.
import { inspect } from 'node:util'
import { CommanderError } from 'commander'
import { EngineUnfit } from '../../harness/engine/unfit.ts'
import { ExitError, exitCodes, type ExitCode } from '../exit.ts'
import { withCurrentCommand } from './old-names.ts'
import { buildProgram } from './program.ts'
import { unusableFolderAdvice } from './unusable-folder.ts'

const args = withCurrentCommand(process.argv.slice(2))
const program = await buildProgram(args)
// Loaded on demand, so that --help stays quick.
program.hook('preAction', async () => {
  const { redactWrites } = await import('../targets/console-secrets.ts')
  const { deletePasswordTrials, forgetPasswordTrials } = await import('../../harness/access/password-trial.ts')
  redactWrites(process.stdout)
  redactWrites(process.stderr)
  forgetPasswordTrials()
  // After any other ending, the guardian may still have to log in.
  process.once('beforeExit', code => {
    if (code === exitCodes.pass || code === exitCodes.failed) deletePasswordTrials()
  })
})

/** An internal error says nothing about the cluster, so it is inconclusive and not a failure. */
function ownError(error: unknown): ExitCode {
  process.stderr.write(
    'haywire: internal error. This is not a failure of the cluster. ' +
      `Run \`haywire heal\` to undo any active faults, and please report this:\n${inspect(error)}\n`,
  )
  return exitCodes.inconclusive
}
process.on('uncaughtException', error => process.exit(ownError(error)))

// The reader may close the pipe, as in `haywire heal | head`, or the terminal may be gone. The command must still heal.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (!['EPIPE', 'ECONNRESET', 'EIO'].includes(error.code ?? '')) throw error
})
process.stderr.on('error', () => undefined)

try {
  await program.parseAsync(args, { from: 'user' })
} catch (error) {
  const advice = unusableFolderAdvice(error)
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? exitCodes.pass : exitCodes.usage
  else if (error instanceof ExitError) {
    if (error.message !== '') process.stderr.write(`haywire: ${error.message}\n`)
    process.exitCode = error.code
  } else if (error instanceof EngineUnfit || advice) {
    process.stderr.write(`haywire: ${(error as Error).message}\n`)
    process.exitCode = exitCodes.unfit
  } else process.exitCode = ownError(error)
  if (advice) process.stderr.write(`${advice}\n`)
}
