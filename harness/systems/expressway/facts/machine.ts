// A peer's software version, its size and the capacity that it reports.
import type { Fact } from '../../contract/fact.ts'
import { statusIn } from '../parse/answer.ts'
import { blocksIn, countIn, knownWord, onlyValue, plain, valuesBelow } from '../parse/wording.ts'

const platforms = ['Small', 'Medium', 'Large', 'CE1200'] as const
export type Platform = (typeof platforms)[number]

export const softwareVersion: Fact<string> = {
  name: 'version.software',
  called: 'the software version in `xStatus SystemUnit`',
  example: String.raw`extract: 'Version: "(X.+)"'`,
  builtIn(answer) {
    const status = statusIn(answer)
    // The hardware has a version too.
    const [, software = status] = blocksIn(status).find(([name]) => plain(name) === 'software') ?? []
    return onlyValue(valuesBelow(software, 'Version'), 'Software Version')
  },
  of: ([version = '']) => version,
}

/** No public document shows these fields. */
export const capacity: { platform: Fact<Platform>; registrations: Fact<number>; calls: Fact<number> } = {
  platform: {
    name: 'capacity.size',
    called: 'the size of the machine',
    values: platforms,
    example: `extract: 'VMSize: "(.+)"'`,
    builtIn: answer => knownWord(fieldIn(answer, 'VMSize'), platforms),
    of: ([size = '']) => knownWord(size, platforms),
  },
  registrations: limitOf('Registrations'),
  calls: limitOf('Calls'),
}

/** Whether a version such as `X14.2.5` is older than `major.minor`. Undefined if it has no such number. */
export function isBefore(version: string, major: number, minor: number): boolean | undefined {
  const [own = 0, ownMinor = 0] = (/\d+(?:\.\d+)*/.exec(version)?.[0] ?? '').split('.').map(Number)
  return own === 0 ? undefined : own < major || (own === major && ownMinor < minor)
}

function limitOf(label: 'Registrations' | 'Calls'): Fact<number> {
  return {
    name: `capacity.${label.toLowerCase()}`,
    called: `the number of ${label.toLowerCase()} that the cluster can carry`,
    example: `field: ${label}`,
    builtIn: answer => countIn(fieldIn(answer, label)),
    of: ([count = '']) => countIn(count),
  }
}

function fieldIn(answer: string, label: string): string {
  return onlyValue(valuesBelow(statusIn(answer), label), label)
}
