// `haywire dashboard`: replays a finished run on the dashboard, or follows one that is still running.
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import { messageOf } from '../../harness/text/error-text.ts'
import { allSecretsOf } from '../../harness/access/secrets.ts'
import { clockOf, readRunContext } from '../../harness/run-context.ts'
import type { ShownRun } from '../../reports/dashboard/follow.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { runsDir } from '../project.ts'
import { findRun } from '../run/folder.ts'
import { openDashboard, withDashboardOptions, type DashboardFlags } from './dashboard-server.ts'

export function dashboardCommand(): Command {
  return withDashboardOptions(
    new Command('dashboard').argument('[run]', 'run folder, or its name under runs/ (default: runs/latest)'),
  ).action(show)
}

async function show(run: string | undefined, place: DashboardFlags): Promise<void> {
  const latest = join(runsDir(), 'latest')
  if (run === undefined && !existsSync(latest))
    throw new ExitError(exitCodes.usage, 'runs/latest does not exist here. Give the path of a run folder.')
  const shown = readFolder(run ?? latest)
  const dashboard = await openDashboard(place)
  try {
    dashboard.show(shown)
  } catch (cause) {
    await dashboard.close()
    throw new ExitError(exitCodes.usage, `cannot show ${shown.runDir}: ${messageOf(cause)}`, { cause })
  }
  process.stdout.write(`${dashboard.viewers}\n`)
  process.stderr.write('Press Ctrl-C to stop.\n')
  const ended = new Promise(resolve => {
    process.once('SIGINT', resolve)
    process.once('SIGTERM', resolve)
  })
  await ended
  await dashboard.close()
}

/** A run counts as still running if its history grew within this time. */
const silentMs = 30_000

function readFolder(run: string): ShownRun {
  const folder = findRun(run)
  const history = folder === undefined ? '' : join(folder, 'history.jsonl')
  if (folder === undefined || !existsSync(history))
    throw new ExitError(exitCodes.usage, `${run} is not a run folder: it has no history.jsonl`)
  const context = join(folder, 'context.json')
  const known = existsSync(context) ? readRunContext(context) : undefined
  return {
    runDir: folder,
    clock: known ? clockOf(known) : { startNs: 0n, startUtc: '' },
    secrets: known ? allSecretsOf(known.target) : [],
    lasts:
      known !== undefined && !existsSync(join(folder, 'run.json')) && Date.now() - statSync(history).mtimeMs < silentMs,
  }
}
