// Follows docs/tutorial.md in an empty folder: saves its files, runs its commands, and compares their output with it.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { blocksOf, parsePage } from '../test/docs/pages.ts'
import { say, script, shown } from './stages.ts'
import { countOne, sum, type Counts } from './summary.ts'
import { linesNotIn } from './transcript.ts'

const path = 'docs/tutorial.md'
const blocks = blocksOf(parsePage(path, readFileSync(path, 'utf8')), ['sh', 'console', 'dockerfile', 'text', 'yaml'])

/** The packages are installed, and other runs may be using the engine. */
const preamble = `set -e
npm() { :; }
npx() { shift; [ "$*" = 'engine stop' ] || node "$HAYWIRE" "$@" 2>&1; }`

async function follow(folder: string, { place, language, marks, text }: (typeof blocks)[number]): Promise<Counts> {
  if (marks.title !== undefined) {
    const file = join(folder, marks.title)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, `${text}\n`)
    return sum()
  }
  const [commands = '', ...output] = language === 'console' ? text.slice('$ '.length).split('\n') : [text]
  const { stdout, exitCode } = await shown(place, {
    stdout: 'pipe',
  })`env -C ${folder} HAYWIRE=${resolve('bin/haywire.mjs')} sh -c ${`${preamble}\n${commands}`}`
  const code = output.some(line => line.startsWith('FAILED')) ? 1 : 0
  const wrong = [
    ...(exitCode === code ? [] : [`expected exit code ${code}`]),
    ...linesNotIn(stdout, output).map(line => `expected in the output: ${line}`),
  ]
  if (wrong.length > 0) say([stdout, ...wrong].join('\n'))
  return countOne(wrong.length === 0)
}

await script(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-tutorial-'))
  try {
    let counts = sum()
    for (const block of blocks) counts = sum(counts, await follow(folder, block))
    return { code: Math.min(counts.failed, 1), counts }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})
