// `haywire fleet cancel`: removes a batch of jobs from the queue.
import { Command } from 'commander'
import { count } from '../../../reports/say.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { isOpen } from '../../fleet/status.ts'
import { withFleet } from './open.ts'

export function cancelCommand(): Command {
  return new Command('cancel')
    .description('cancel a batch of jobs; running jobs are interrupted and their faults healed')
    .argument('<batch>', 'batch name, as shown by `fleet add` and `fleet status`')
    .action(async (batch: string) => {
      const cancelled = await withFleet({}, async fleet => {
        const jobs = (await fleet.jobs()).filter(({ data }) => data.batch === batch)
        if (jobs.length === 0)
          throw new ExitError(
            exitCodes.usage,
            `unknown batch ${batch}. Run \`haywire fleet status\` to list the batches.`,
          )
        const open = jobs.filter(isOpen)
        await fleet.cancel(open)
        return open.length
      })
      process.stdout.write(`${count(cancelled, 'job')} cancelled.\n`)
    })
}
