// `haywire explore report` shows new failures, and never passes if results are missing or inconclusive.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { exploreReportCommand } from '../../../app/cli/explore/report.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const sequence = [{ does: 'isolation', to: 0, afterS: 3, forS: 12 }]
const found = [{ check: 'one-active-at-a-time', why: 'both \u001b[2Jserved', sequence, file: 'x.ts', shortenedIn: 4 }]
const failed = { seed: 1, tried: [{ sequence, verdict: 'fail', failed: ['one-active-at-a-time'] }], found }
const undecided = { seed: 1, tried: [{ sequence, verdict: 'inconclusive', failed: [] }], found: [] }

function exploration(name: string, text: string | Buffer): string {
  const folder = join(temporaryFolder(), name)
  mkdirSync(folder)
  writeFileSync(join(folder, 'explore.json'), text)
  return folder
}

async function explored(...words: string[]): Promise<{ code: typeof process.exitCode; text: string }> {
  const before = process.exitCode
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  try {
    await exploreReportCommand().parseAsync(words, { from: 'user' })
    return { code: process.exitCode, text: write.mock.calls.map(([text]) => String(text)).join('') }
  } finally {
    write.mockRestore()
    process.exitCode = before
  }
}

test('a new failure: exit 1; known from an earlier night: exit 0', async () => {
  const tonight = exploration('tonight', JSON.stringify(failed))
  const { code, text } = await explored(tonight)
  expect([code, text.replaceAll(tonight, 'TONIGHT').replaceAll(/(?<=\S) {2,}/g, '  ')]).toMatchInlineSnapshot(`
    [
      1,
      "1 NEW failure, 0 known failures; 1 sequence in 1 exploration, 0 inconclusive; 0 fault pairs tested

    NEW  no-split-brain
           the primary is cut off for 12 s
           both served
           npx haywire run TONIGHT/x.ts

      folder  target  build  started  duration  sequences  inconclusive
      TONIGHT  ?  ?  ?  ?  1  0
    ",
    ]
  `)
  expect((await explored(tonight, '--earlier', tonight)).code).toBe(0)
})

const on = (name: string, more = {}) => ({
  ...failed,
  target: { name: `${name}-twin`, system: name },
  planted: [],
  sessions: [{ startedAt: '2026-12-21T01:20:00.000Z', endedAt: '2026-12-21T02:20:00.000Z', build: 'build 7' }],
  ...more,
})

test('a failure is new if it is on another cluster, or of a check that never failed there', async () => {
  const nights = exploration('nights', JSON.stringify(on('ssm')))
  const also = [{ check: 'views-agree', why: 'the page said Normal' }]
  const summaryOf = async (record: object) => {
    const { text } = await explored(exploration('tonight', JSON.stringify(record)), '--earlier', nights, '--json')
    return JSON.parse(text).found.map(({ check, why, isNew, target }) => [isNew, target, check, why])
  }
  expect(await summaryOf(on('ssm'))).toEqual([[false, 'ssm-twin', 'one-active-at-a-time', expect.anything()]])
  expect(await summaryOf(on('zstack'))).toEqual([[true, 'zstack-twin', 'one-active-at-a-time', expect.anything()]])
  expect(await summaryOf(on('ssm', { found: [{ ...found[0], also }] }))).toEqual([
    [true, 'ssm-twin', 'views-agree', 'the page said Normal'],
  ])
})

test('missing or inconclusive results are not a pass', async () => {
  const quiet = exploration(
    'quiet',
    JSON.stringify(on('ssm', { found: [], tried: [{ ...failed.tried[0], verdict: 'pass' }] })),
  )
  const blind = exploration(
    'blind',
    JSON.stringify(
      on('zstack', { found: [], tried: [], sessions: [{ startedAt: '2026-12-21T01:20:00.000Z', build: '7' }] }),
    ),
  )
  expect((await explored(quiet)).code).toBe(0)
  expect(await explored(quiet, '--expected', '2')).toMatchObject({
    code: 4,
    text: expect.stringContaining('INCOMPLETE  1 of 2 explorations are missing'),
  })
  const { code, text } = await explored(quiet, blind)
  expect(code).toBe(4)
  expect(text).toContain('INCOMPLETE  no conclusive result on zstack-twin')
  expect(text).toContain(`STOPPED  ${blind}: its process died`)
})

test('no conclusive result: exit 4, also from a file saved by PowerShell', async () => {
  const saved = Buffer.from(`\uFEFF${JSON.stringify(undecided)}`, 'utf16le')
  expect((await explored(exploration('saved', saved))).code).toBe(4)
})

test('a folder that is missing, empty or damaged is refused beside a good one', async () => {
  const good = exploration('good', JSON.stringify(failed))
  const missing = join(good, 'missing')
  await expect(explored(good, missing)).rejects.toThrow(`folder ${missing} does not exist`)
  await expect(explored(good, '--earlier', missing)).rejects.toThrow(`folder ${missing} does not exist`)
  await expect(explored(good, temporaryFolder())).rejects.toThrow('no explore.json found in')
  await expect(explored(good, exploration('cut', '{"seed":1,"tri'))).rejects.toThrow(
    'is not a valid result of `haywire explore`',
  )
  await expect(explored(good, exploration('other', '{"seed":1}'))).rejects.toThrow(
    'is not a valid result of `haywire explore`',
  )
})
