// A prerequisite of Haywire: how it is checked, and how the result and its fix are printed.

export interface Need {
  name: string
  /** what does not work without it; absent if it is required */
  without?: string
  look(): Promise<Finding>
}

export type Finding =
  | { state: 'found'; what: string }
  /** it could not be checked */
  | { state: 'unknown'; what: string }
  | { state: 'missing'; what: string; mend: Mend }

export type Mend =
  /** Debian packages to install */
  | { packages: string[] }
  /** a `haywire` command and its arguments */
  | { verb: string[] }
  /** something that a person has to do */
  | { advice: string }

export interface Examined extends Pick<Need, 'name' | 'without'> {
  finding: Finding
}

export interface Verdict {
  fit: boolean
  /** names of the missing required prerequisites */
  missing: string[]
  /** names of the missing optional prerequisites */
  lacking: string[]
}

export async function examine({ name, without, look }: Need): Promise<Examined> {
  return { name, ...(without === undefined ? {} : { without }), finding: await look() }
}

export function verdictOf(examined: Examined[]): Verdict {
  const missing = examined.filter(({ finding }) => finding.state === 'missing')
  return {
    fit: missing.every(({ without }) => without !== undefined),
    missing: missing.filter(({ without }) => without === undefined).map(({ name }) => name),
    lacking: missing.filter(({ without }) => without !== undefined).map(({ name }) => name),
  }
}

/** Returns the command to type, or the advice. */
export function mendCommand(mend: Mend, host: { root: boolean; apt: boolean }): string {
  if ('advice' in mend) return mend.advice
  if ('verb' in mend) return `npx haywire ${mend.verb.join(' ')}`
  return host.apt
    ? `${host.root ? '' : 'sudo '}apt-get install --no-install-recommends ${mend.packages.join(' ')}`
    : `install your distribution's equivalent of: ${mend.packages.join(', ')}`
}

/** One line for the result; the fix goes below it. */
export function describeExamined({ name, without, finding }: Examined, host: { root: boolean; apt: boolean }): string {
  const word = finding.state === 'missing' && without !== undefined ? 'absent' : finding.state
  const line = `${word.padEnd(8)} ${name}: ${finding.what}`
  if (finding.state !== 'missing') return line
  return [
    line,
    ...(without === undefined ? [] : [`         without it: ${without}`]),
    `         fix: ${mendCommand(finding.mend, host)}`,
  ].join('\n')
}
