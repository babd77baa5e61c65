// Every stage of Haywire's own tests: its tier, what it needs, and what may run beside it.
import { globSync } from 'node:fs'
import { twins } from '../app/targets/twins.ts'
import { contractLabs } from './contract-labs.ts'
import type { Need } from './test-needs.ts'

/** `npm test` runs these, and the push workflow has one job for each. */
export const defaultTiers = ['quick', 'integration', 'contracts', 'scenarios'] as const
export const tiers = [...defaultTiers, 'nightly'] as const
export type Tier = (typeof tiers)[number]

export interface TestStage {
  name: string
  tier: Tier
  /**
   * The stages of a lane run in turn. `first` ends before any cluster starts, because Chromium drops its requests when
   * a network interface appears. Then `cpu` runs beside `waiting`. `alone` comes last, with nothing beside it.
   */
  lane: 'first' | 'cpu' | 'waiting' | 'alone'
  work: Work
  /** without one of these, the stage is skipped */
  needs?: Need[]
  /** without one of these, some of its tests skip themselves */
  partlyNeeds?: Need[]
  /** the twin or cluster folder whose image it uses */
  image?: string
}

export type Work =
  | { kind: 'command'; words: string[] }
  | { kind: 'vitest'; project: string }
  | { kind: 'contracts'; file: string; twin: string | undefined }
  | { kind: 'fleet' }
  | { kind: 'scenarios'; target: string; words: string[] }

/** The contracts of the faults that any cluster can suffer. The others run nightly. */
const generalContracts = ['boot', 'containers', 'vitest', 'plain']
const contractNeeds: Record<string, Need[]> = { containers: ['compose'], compose: ['compose'], expressway: ['browser'] }

/** If this machine has PostgreSQL, the integration tests use that. */
const fleetInContainer: TestStage = {
  name: 'a fleet, its database in a container',
  tier: 'integration',
  lane: 'cpu',
  work: { kind: 'fleet' },
  needs: ['containers'],
  image: 'ssm-twin',
}

export const testStages: TestStage[] = [
  { name: 'types', tier: 'quick', lane: 'first', work: command('tsc --noEmit') },
  { name: 'format', tier: 'quick', lane: 'first', work: command('oxfmt --check') },
  { name: 'lint', tier: 'quick', lane: 'first', work: command('oxlint --type-aware') },
  { ...project('unit'), tier: 'quick', lane: 'cpu' },
  { ...project('integration'), tier: 'integration', lane: 'first', partlyNeeds: ['root', 'programs', 'browser'] },
  { ...project('exhaustive'), tier: 'integration', lane: 'cpu', partlyNeeds: ['programs'] },
  { ...project('model'), tier: 'integration', lane: 'cpu' },
  { name: 'API reference', tier: 'integration', lane: 'cpu', work: command('node scripts/api-docs.ts --check') },
  ...Object.entries(contractLabs).map(([file, twin]) => contractStage(file, twin)),
  ...(globSync('/usr/lib/postgresql/*/bin').length > 0 ? [] : [fleetInContainer]),
  ...Object.keys(twins).map((twin): TestStage => ({
    ...scenarios(twin, '--short'),
    // With all three, `npm test` would take over 20 minutes.
    tier: twin === 'ssm-twin' ? 'scenarios' : 'nightly',
    needs: ['containers', 'browser'],
  })),
  { ...scenarios('keepalived', 'any/repeated-power-loss'), tier: 'nightly' },
  { ...scenarios('pacemaker', 'any/primary-partitioned'), tier: 'nightly' },
  ...Object.entries({ compose: 'compose-etcd', 'patroni-compose': 'compose-patroni' }).map(
    ([folder, name]): TestStage => ({
      ...scenarios(`examples/${folder}/target.yaml`, 'any/primary-power-loss', '--yes', name),
      tier: 'nightly',
      needs: ['containers', 'compose'],
      // Compose builds it.
      image: undefined,
    }),
  ),
  {
    name: 'all generated mutations',
    tier: 'nightly',
    lane: 'cpu',
    work: command('env HAYWIRE_MUTATION_RUNS=Infinity node test/mutations/judge.ts'),
  },
  {
    name: 'package',
    tier: 'nightly',
    lane: 'alone',
    work: command('node scripts/try-package.ts'),
    needs: ['containers', 'compose'],
  },
  {
    name: 'the offline archive',
    tier: 'nightly',
    lane: 'alone',
    work: command('node scripts/try-archive.ts'),
    needs: ['root', 'programs'],
  },
  {
    name: 'real GUIs',
    tier: 'nightly',
    lane: 'alone',
    work: command('node scripts/test-guis.ts'),
    needs: ['root', 'programs', 'browser'],
  },
  {
    name: 'the demo without containers',
    tier: 'nightly',
    lane: 'alone',
    work: command('env DOCKER_HOST=unix:///no/engine node scripts/demo.ts'),
  },
]

/** Splits the words after `npm test --` into the tiers that they begin with, and the rest. */
export function selectTiers(words: string[]): { wanted: readonly string[]; rest: string[] } {
  const count = [...words, ''].findIndex(word => !tiers.includes(word as Tier))
  return { wanted: count > 0 ? words.slice(0, count) : defaultTiers, rest: words.slice(count) }
}

export function stagesOf(wanted: readonly string[]): TestStage[] {
  return testStages.filter(({ tier }) => wanted.includes(tier))
}

function command(line: string): Work {
  return { kind: 'command', words: line.split(' ') }
}

function project(name: string): Pick<TestStage, 'name' | 'work'> {
  return { name: `${name} tests`, work: { kind: 'vitest', project: name } }
}

/** Runs test/on-cluster/FILE.contract.ts, on a new lab of that twin if there is one. */
export function contractStage(file: string, twin: string | undefined): TestStage {
  return {
    name: `contracts on ${file}`,
    ...(generalContracts.includes(file) ? { tier: 'contracts', lane: 'waiting' } : { tier: 'nightly', lane: 'alone' }),
    work: { kind: 'contracts', file, twin },
    needs: ['containers', ...(contractNeeds[file] ?? [])],
    image: twin ?? contractLabs.plain,
  }
}

function scenarios(target: string, ...words: string[]): Omit<TestStage, 'tier'> {
  return {
    name: `scenarios on ${target}`,
    lane: 'alone',
    work: { kind: 'scenarios', target, words },
    needs: ['containers'],
    image: target,
  }
}
