// `haywire resume`: allows new runs after `haywire stop`.
import { Command } from 'commander'
import { resumeRuns, stoppedSince } from '../../harness/host/stopped.ts'

export function resumeCommand(): Command {
  return new Command('resume').action(() => {
    const since = stoppedSince()
    resumeRuns()
    process.stdout.write(
      since === undefined
        ? 'Runs are allowed; they were not blocked.\n'
        : `Runs are allowed again. They had been blocked since ${since}.\n`,
    )
  })
}
