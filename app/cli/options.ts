// Option parsers that several commands share.
import { InvalidArgumentError } from 'commander'
import { oneLine } from '../../reports/redact.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { knownChecks } from '../../harness/systems/checks.ts'
import { parseAmount } from '../../harness/units.ts'
import { displayIds, storedId } from '../../harness/history/stored-ids.ts'

/** Collects the values of a repeatable option. */
export const collect = (value: string, all: string[]): string[] => [...all, value]

/** Parses the user's label for the build under test. */
export function buildName(text: string): string {
  const name = oneLine(text)
  if (name === '') throw new InvalidArgumentError('Expected a name, such as 8-202212.')
  return name
}

/** The stored ids of the checks that a person named. Throws ExitError 2 for an unknown check. */
export function resolveChecks(typed: string[], system: string, custom: { name: string }[] = []): string[] {
  const known = [...knownChecks, ...custom].map(({ name }) => name)
  return typed.map(name => {
    const id = known.includes(name) ? name : storedId('check', name, system)
    if (known.includes(id)) return id
    throw new ExitError(
      exitCodes.usage,
      `unknown check ${name}; available checks: ${displayIds('check', known).join(', ')}`,
    )
  })
}

/** Parses an integer of 0 or more. */
export function nonNegativeInteger(text: string): number {
  return text === '0' ? 0 : positiveInteger(text)
}

/** Parses an integer of 1 or more, with up to as many digits as Haywire's own random seeds. */
export function positiveInteger(text: string): number {
  if (!/^[1-9]\d{0,9}$/.test(text)) throw new InvalidArgumentError('Expected a positive integer.')
  return Number(text)
}

/** Converts a duration such as `30min` or `8h` to minutes. */
export function minutes(text: string): number {
  const ms = parseAmount(text, 'ms')
  if (!ms) throw new InvalidArgumentError('Expected a duration such as 30min or 8h.')
  if (ms % 60_000 !== 0) throw new InvalidArgumentError('Expected whole minutes, such as 30min or 8h.')
  return ms / 60_000
}
