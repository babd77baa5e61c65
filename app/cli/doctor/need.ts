// A prerequisite of Haywire: how it is checked, and how the result and its fix are printed.
import { howToInstall, type Host } from './packages.ts'
import { haywireCommand } from '../../../harness/host/installation.ts'

export interface Prerequisite {
  name: string
  /** what does not work without it; absent if it is required */
  without?: string
  check(): Promise<PrerequisiteStatus>
}

export type PrerequisiteStatus =
  | { state: 'found'; what: string }
  /** it could not be checked */
  | { state: 'unknown'; what: string }
  | { state: 'missing'; what: string; fix: Fix }

export type Fix =
  /** packages to install, by their names in Debian */
  | { packages: string[] }
  /** a `haywire` command and its arguments */
  | { verb: string[] }
  /** something that a person has to do */
  | { advice: string }

export interface Examined extends Pick<Prerequisite, 'name' | 'without'> {
  finding: PrerequisiteStatus
}

export interface HostFitness {
  fit: boolean
  /** names of the missing required prerequisites */
  missing: string[]
  /** names of the missing optional prerequisites */
  lacking: string[]
}

export async function examine({ name, without, check }: Prerequisite): Promise<Examined> {
  return { name, ...(without === undefined ? {} : { without }), finding: await check() }
}

export function hostFitnessOf(examined: Examined[]): HostFitness {
  const missing = examined.filter(({ finding }) => finding.state === 'missing')
  return {
    fit: missing.every(({ without }) => without !== undefined),
    missing: missing.filter(({ without }) => without === undefined).map(({ name }) => name),
    lacking: missing.filter(({ without }) => without !== undefined).map(({ name }) => name),
  }
}

/** Returns the command to type, or the advice. */
export function fixCommand(fix: Fix, host: Host): string {
  if ('advice' in fix) return fix.advice
  if ('verb' in fix) return `${haywireCommand()} ${fix.verb.join(' ')}`
  return howToInstall(fix.packages, host)
}

/** One line for the result; the fix goes below it. */
export function describeExamined({ name, without, finding }: Examined, host: Host): string {
  const word = finding.state === 'missing' && without !== undefined ? 'absent' : finding.state
  const line = `${word.padEnd(8)} ${name}: ${finding.what}`
  if (finding.state !== 'missing') return line
  return [
    line,
    ...(without === undefined ? [] : [`         without it: ${without}`]),
    `         fix: ${fixCommand(finding.fix, host)}`,
  ].join('\n')
}
