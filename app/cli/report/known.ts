// Reads the values of `haywire report --known`, and points out those that label nothing.
import { knownAs, type KnownFailure } from '../../../reports/html/known-failures.ts'
import type { RunFile } from '../../../reports/run-file.ts'
import { ExitError, exitCodes } from '../../exit.ts'

/** `CHECK=TICKET` or `SCENARIO:CHECK=TICKET`, also with quotes that were pasted along. Throws ExitError 2. */
export function parseKnown(entry: string): KnownFailure {
  const [ids = '', ...rest] = unquoted(entry).split('=')
  const ticket = unquoted(rest.join('='))
  const [, scenario, check] = /^(?:(.+?)\s*:\s*)?([^\s:/]+)$/.exec(ids.trim()) ?? []
  if (check === undefined || ticket === '')
    throw new ExitError(
      exitCodes.usage,
      '--known takes CHECK=TICKET or SCENARIO:CHECK=TICKET, such as no-split-brain=OPS-1234, ' +
        `but got ${JSON.stringify(entry)}`,
    )
  return { check, ticket, ...(scenario !== undefined && { scenario }) }
}

/** One warning for each entry that matches no failed check: it has a typo, or the failure was fixed. */
export function unusedKnown(known: KnownFailure[], { scenarios }: Pick<RunFile, 'scenarios'>): string[] {
  const matches = (entry: KnownFailure): boolean =>
    scenarios.some(({ id, failures = [] }) =>
      failures.some(({ check, verdict }) => verdict === 'fail' && knownAs([entry], id, check)),
    )
  return known
    .filter(entry => !matches(entry))
    .map(({ check, scenario = 'this run' }) => `--known: no check ${check} failed in ${scenario}`)
}

function unquoted(text: string): string {
  return text.replaceAll(/^[\s'"‘’“”„]+|[\s'"‘’“”]+$/g, '')
}
