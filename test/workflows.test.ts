// The GitHub Actions workflows pass actionlint, as they cannot run here, and the scripts that they call exist.
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { createLinter } from 'actionlint'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { reportCommand } from '../app/cli/report.ts'
import { allTwins } from '../containers/index.ts'
import { defaultTiers, selectTiers } from '../scripts/test-plan.ts'
import { synthetic } from './reports/synthetic.ts'
import { ran } from './reports/verdict/commands.ts'

const lint = await createLinter()
const files = globSync('.github/workflows/*.yml')

interface Step {
  uses?: string
  run?: string
  'timeout-minutes'?: number
  with?: Record<string, string>
}
interface Job {
  'timeout-minutes'?: number
  steps: Step[]
  strategy?: { matrix: Record<string, string[]> }
}

const jobsIn = (file: string): Job[] => Object.values(parse(readFileSync(file, 'utf8')).jobs)
/** Each line that the workflow runs, once for each value of the matrix key that it uses. */
const commandsIn = (file: string): string[] =>
  jobsIn(file).flatMap(({ steps, strategy }) =>
    steps
      .flatMap(({ run = '' }) => run.split('\n'))
      .flatMap(line => {
        const [placeholder = '', key = ''] = /\$\{\{ matrix\.(\w+) }}/.exec(line) ?? []
        return [strategy?.matrix[key] ?? ''].flat().map(value => line.replaceAll(placeholder, value))
      }),
  )
/** The tiers that it runs as root, and so that a skipped stage fails. */
const tiersIn = (file: string): string[] =>
  commandsIn(file).flatMap(line => {
    const words = /^sudo .* CI=true .* npm test -- (.*)/.exec(line)?.[1]
    return words ? selectTiers(words.split(' ')).wanted : []
  })
const nightly = jobsIn('.github/workflows/nightly.yml')
/** Those that are done for each system. */
const perSystem = nightly.filter(({ strategy }) => strategy?.matrix.system !== undefined)

test.each(files)('%s has nothing that actionlint minds', file => {
  // This build of actionlint is older than the runner's label.
  const text = readFileSync(file, 'utf8').replaceAll('ubuntu-24.04', 'ubuntu-latest')
  expect(lint(text, file)).toEqual([])
  expect(lint(text.replace('runs-on:', 'runs-in:'), file)).not.toEqual([])
})

test.each(files)('%s runs scripts of package.json and options that haywire has', file => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }
  const commands = commandsIn(file)
  const called = commands.flatMap(command => /npm run (?:--silent )?(\S+)/.exec(command)?.[1] ?? [])
  expect(called.filter(script => !(script in scripts))).toEqual([])
  const options = commands.flatMap(command => {
    const [, verb = '', rest = ''] = /npx haywire (explore report|\S+)(.*)/.exec(command) ?? []
    return [...rest.matchAll(/--[a-z-]+/g)].map(([option]) => [verb.replace(' ', '/'), option] as const)
  })
  expect(
    options.filter(([verb, option]) => !readFileSync(`app/cli/${verb}.ts`, 'utf8').includes(`'${option}`)),
  ).toEqual([])
  expect([...called, ...options, ...tiersIn(file)]).not.toEqual([])
})

test.each(files)('%s takes actions that run on Node 24: runners have no older one', file => {
  const first: Record<string, number> = {
    'actions/checkout': 5,
    'actions/setup-node': 5,
    'actions/upload-artifact': 6,
    'actions/download-artifact': 7,
    'mamba-org/setup-micromamba': 3,
  }
  const used = jobsIn(file).flatMap(({ steps }) => steps.flatMap(({ uses = [] }) => uses))
  expect(
    used.filter(action => {
      const [name = '', version = ''] = action.split('@v')
      return !(Number(version) >= (first[name] ?? Infinity))
    }),
  ).toEqual([])
  expect(used.length).toBeGreaterThan(0)
})

test('a night that is late ends its run, not its job: a cancelled one keeps no results', () => {
  for (const { steps, 'timeout-minutes': job = 0 } of perSystem) {
    const limits = steps.flatMap(({ run = '', 'timeout-minutes': step = Infinity }) => {
      const [, ends] = /timeout --signal=INT (\d+)m npx haywire (?:run|test-checks|explore(?! report)) /.exec(run) ?? []
      return /haywire (?:run|test-checks|explore(?! report)) /.test(run) ? [{ ends: Number(ends), step }] : []
    })
    expect(limits).not.toEqual([])
    // Healing takes some minutes, and so does setting up.
    expect(limits.filter(({ ends, step }) => !(ends + 10 <= step))).toEqual([])
    expect(limits.reduce((sum, { step }) => sum + step, 45)).toBeLessThanOrEqual(job)
  }
})

test.each(files)('%s ends its scripts before their job, so that their runs are kept', file => {
  const limits = jobsIn(file).flatMap(({ steps, 'timeout-minutes': job = 0 }) =>
    steps
      .filter(({ run = '' }) => /npm (?:test|run qualify|run model)/.test(run))
      .map(({ run = '', 'timeout-minutes': step = Infinity }) => {
        const ends = Number(/timeout --signal=INT (\d+)m /.exec(run)?.[1])
        return { healsInTime: ends + 10 <= step, uploadsInTime: step + 10 <= job }
      }),
  )
  expect(limits).not.toEqual([])
  expect(limits).toEqual(limits.map(() => ({ healsInTime: true, uploadsInTime: true })))
})

test('every push to any branch, and every pull request, runs each tier of npm test', () => {
  const file = '.github/workflows/test.yml'
  expect(parse(readFileSync(file, 'utf8')).on).toEqual({ push: null, pull_request: null })
  expect(tiersIn(file)).toEqual(defaultTiers)
})

test('each night runs the stages that npm run qualify lists', () => {
  const { stages, qualify } = parse(readFileSync('.github/workflows/nightly.yml', 'utf8')).jobs
  expect(stages.steps.at(-1).run).toContain('qualify -- --list')
  expect(qualify.strategy.matrix).toEqual({ stage: '${{ fromJSON(needs.stages.outputs.names) }}' })
})

test('every night is for every system that has a twin', () => {
  const systems = allTwins.map(({ system }) => system)
  expect(perSystem.map(({ strategy }) => strategy?.matrix.system)).toEqual(perSystem.map(() => systems))
})

test('what is kept of each night is enough to compare the nights', async () => {
  const kept = nightly
    .flatMap(({ steps }) => steps)
    .find(step => step.with?.name?.startsWith('results-'))
    ?.with?.path?.trim()
  const nights = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => rmSync(nights, { recursive: true }))
  for (const night of ['1', '2']) {
    mkdirSync(join(nights, night))
    const there = { 'run.json': JSON.stringify(synthetic('pass').run), 'history.jsonl': '' }
    for (const [name, content] of Object.entries(there))
      if (kept?.split('\n').some(pattern => pattern === `\${{ env.SUITE }}/${name}`))
        writeFileSync(join(nights, night, name), content)
  }
  const { stdout, stderr } = await ran(reportCommand(), '--summary', nights)
  expect(stderr).toBe('')
  expect(stdout).toContain('2 runs')
  expect(globSync(`${nights}/*/*`).map(path => basename(path))).toEqual(['run.json', 'run.json'])
})
