// Does the work of one test stage, and counts what passed.
import { mkdtempSync, rmSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ExitCode } from '../app/exit.ts'
import { findEngine } from '../harness/engine/open.ts'
import { runArguments } from './run-arguments.ts'
import { quiet, say, shown } from './stages.ts'
import { codeOf, haywire } from './steps.ts'
import { countOne, countScenarios, countUnitTests, skipReasons, slowestFiles, sum, type Counts } from './summary.ts'
import type { TestStage } from './test-plan.ts'
import { installedVariable, whyNoTestPrograms } from './test-programs.ts'
import type { StageResult } from './test-schedule.ts'

/** `typed` are the user's options for `haywire run`. */
export async function perform({ name, work }: TestStage, typed: string[]): Promise<StageResult> {
  switch (work.kind) {
    case 'command':
      return { counts: await command(name, work.words) }
    case 'vitest': {
      const installed = `${installedVariable}=${whyNoTestPrograms() ? '' : 'yes'}`
      // The integration tests wait for about half of their time.
      const workers = work.project === 'integration' ? [`--maxWorkers=${availableParallelism() + 2}`] : []
      return vitest(name, ['env', installed], ['--project', work.project, ...workers])
    }
    case 'contracts': {
      const lab = work.twin ? ['node', 'scripts/with-lab.ts', work.twin] : []
      return vitest(name, lab, ['--config', 'test/on-cluster/vitest.config.ts', `on-cluster/${work.file}.contract.ts`])
    }
    case 'fleet':
      return vitest(name, ['env', `HAYWIRE_TEST_ENGINE=${(await findEngine())?.socket}`], ['test/app/fleet'])
    case 'scenarios': {
      const words = runArguments([...work.words, '--json', '--target', work.target], typed)
      const ran = await shown(name, { stdout: 'pipe' })`${haywire} run ${words}`
      const validate = ['node', 'scripts/validate-history.ts', 'runs/latest/history.jsonl']
      const history = await command(`history of ${work.target}`, validate)
      return { counts: sum(countScenarios(ran.stdout, ran.exitCode), history), code: codeOf(ran) as ExitCode }
    }
  }
}

async function command(stage: string, words: string[]): Promise<Counts> {
  const { ok } = await quiet(stage)`${words}`
  return countOne(ok)
}

async function vitest(stage: string, launcher: string[], selection: string[]): Promise<StageResult> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-check-'))
  try {
    const file = join(folder, 'report.json')
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`]
    const { exitCode } = await quiet(stage)`${launcher} vitest run ${selection} ${reporters}`
    const report = await readFile(file, 'utf8').catch(() => '')
    for (const line of [...skipReasons(report), ...slowestFiles(report)]) say(`  ${line}`)
    return { counts: countUnitTests(report, exitCode) }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
