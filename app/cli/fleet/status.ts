// `haywire fleet status`: shows who is using each lab, and the progress of the jobs.
import { Command } from 'commander'
import { writeWhole } from '../../../harness/host/write-whole.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { fleetPage, fleetText } from '../../../reports/fleet.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { statusOf } from '../../fleet/status.ts'
import { withFleet } from './open.ts'

export function statusCommand(): Command {
  return new Command('status')
    .description('show who is using each lab, and the progress of the jobs')
    .argument(
      '[batch]',
      'show only this batch (default: batches that are waiting, running, or ended in the last 24 hours)',
    )
    .option('--json', 'print the status as JSON')
    .option('--html <file>', 'write the status as an HTML page that reloads itself every 30 s')
    .action(async (batch: string | undefined, { json, html }: { json?: boolean; html?: string }) => {
      const status = await withFleet({}, fleet => statusOf(fleet, batch))
      if (batch !== undefined && status.batches.length === 0)
        throw new ExitError(exitCodes.usage, `unknown batch ${batch}`)
      if (html !== undefined) write(html, fleetPage(status))
      if (json) process.stdout.write(`${JSON.stringify(status, null, 2)}\n`)
      else if (html === undefined) process.stdout.write(fleetText(status))
    })
}

/** Writes atomically, so that a browser never reads half a page. */
function write(file: string, page: string): void {
  try {
    writeWhole(file, page)
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `cannot write ${file}: ${messageOf(cause)}`, { cause })
  }
}
