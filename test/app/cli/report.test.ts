// `haywire report --compare` sets a run's exit codes with --gate, and only then.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { reportCommand } from '../../../app/cli/report.ts'
import type { RunFile } from '../../../reports/run-file.ts'
import { run, temporaryFolder } from '../../reports/literal.ts'

function runsIn(...runs: RunFile[]): string {
  const folder = temporaryFolder()
  for (const [index, each] of runs.entries()) {
    mkdirSync(join(folder, `run-${index}`))
    writeFileSync(join(folder, `run-${index}`, 'run.json'), JSON.stringify(each))
  }
  return folder
}

async function report(...words: string[]): Promise<{ code: typeof process.exitCode; text: string }> {
  const before = process.exitCode
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  process.exitCode = undefined
  try {
    await reportCommand().parseAsync(words, { from: 'user' })
    return { code: process.exitCode, text: write.mock.calls.map(([text]) => String(text)).join('') }
  } finally {
    write.mockRestore()
    process.exitCode = before
  }
}

test('worse: 1; not worse: 0; too few runs: 4; without --gate the exit code says nothing', async () => {
  const passed = runsIn(
    ...[4000, 4100, 4200, 4300].map(ms => run('pass', { outages: [{ fault: 'x', ms, errorMs: 1 }] })),
  )
  const [one, red] = [runsIn(run('pass')), runsIn(run('fail'))]
  expect((await report('--compare', '--gate', passed, red)).code).toBe(1)
  expect((await report('--compare', '--gate', passed, passed)).code).toBe(0)
  expect((await report('--compare', '--gate', one, one)).code).toBe(4)
  expect((await report('--compare', passed, red)).code).toBeUndefined()
  const { text } = await report('--compare', '--json', passed, red)
  expect(JSON.parse(text)).toMatchObject({
    verdict: 'worse',
    scenarios: [{ id: 'ssm/power-loss', before: '4 of 4 passed', after: 'failed', same: false }],
  })
  const saved = temporaryFolder()
  writeFileSync(join(saved, 'run.json'), Buffer.from(`\uFEFF${JSON.stringify(run('fail'))}`, 'utf16le'))
  expect((await report('--compare', '--gate', passed, saved)).code).toBe(1)
  await expect(report('--compare', '--earlier', one, one, one)).rejects.toThrow(
    '--earlier works only with the report of a single run',
  )
  await expect(report('--gate', one)).rejects.toThrow('--gate needs --compare')
})
