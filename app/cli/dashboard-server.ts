// The dashboard's options and server, for the commands that serve one.
import { Option, type Command } from 'commander'
import { messageOf } from '../../harness/text/error-text.ts'
import { made, scenarioOutages } from '../../harness/systems/checks.ts'
import type { Controls, Dashboard } from '../../reports/dashboard/serve.ts'
import { languages, type Language } from '../../reports/language/language.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { glossary } from '../run/glossary.ts'

export interface DashboardFlags {
  dashboardAddress?: string
  language: Language
}

export function withDashboardOptions(command: Command): Command {
  return command
    .option('--dashboard-address <address>', 'HOST, HOST:PORT or PORT to serve the dashboard on (default: localhost)')
    .addOption(new Option('--language <language>', 'language of the dashboard').choices(languages).default('en'))
}

/** Throws ExitError 2 if it cannot listen on the address. */
export async function openDashboard(
  { dashboardAddress, language }: DashboardFlags,
  controls?: Controls,
): Promise<Dashboard> {
  // A bare port means localhost.
  const address =
    dashboardAddress === undefined ? {} : { address: dashboardAddress.replace(/^(?=\d{1,5}$)/, '127.0.0.1:') }
  // Most runs have no dashboard, and need not load its web server.
  const { serveDashboard } = await import('../../reports/dashboard/serve.ts')
  try {
    return await serveDashboard({
      ...address,
      language,
      glossary: glossary(),
      measured: { outages: scenarioOutages, made },
      ...(controls && { controls }),
    })
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `cannot serve the dashboard on ${dashboardAddress}: ${messageOf(cause)}`, {
      cause,
    })
  }
}
