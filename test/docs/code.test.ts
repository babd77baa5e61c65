// Every TypeScript block in the manual type-checks against the entry points, and every scenario among them is planned.
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative, resolve } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runCommand } from '../../app/cli/run.ts'
import { ran } from '../reports/verdict/commands.ts'
import { blocksOf, parsePage, writtenPages, type Block } from './pages.ts'
import { targetFileOf } from './target-files.ts'

const languages = ['ts', 'typescript']
const blocks = writtenPages.flatMap(page => blocksOf(page, languages))

/** Blocks that show what this test accepts and what it refuses. */
const samplePage = parsePage(
  'sample.md',
  `
\`\`\`ts title=pause.ts
export const pause = '5s'
\`\`\`
\`\`\`ts body
import { powerOff } from 'haywire/faults'
import { pause } from './pause.ts'
await using fault = await t.cluster.inject(powerOff(await t.primary()))
await fault.hold(pause, t.signal)
\`\`\`
\`\`\`ts body
await t.expectHaelthy()
\`\`\`
\`\`\`ts
import { loseThePrimary, scenario } from 'haywire'
export default scenario({ title: 'A standby takes over', needs: ['power'] }, loseThePrimary)
\`\`\`
\`\`\`ts
import { loseThePrimary, scenario } from 'haywire'
export default scenario({ title: 'A standby takes over', needs: ['pwoer'] }, loseThePrimary)
\`\`\``,
)
const samples = blocksOf(samplePage, languages)

let folder: string
let compilerLines: string[]

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  for (const block of [...blocks, ...samples]) write(fileOf(block), moduleOf(block))
  for (const block of writtenPages.flatMap(page => blocksOf(page, ['yaml'])))
    if (block.marks.title && block.marks.other === undefined) write(fileOf(block), targetFileOf(block))
  write(join(folder, 'package.json'), '{ "type": "module" }')
  mkdirSync(join(folder, 'node_modules'))
  symlinkSync(resolve('node_modules/vitest'), join(folder, 'node_modules/vitest'))
  const compilerOptions = {
    noUnusedLocals: false,
    noUnusedParameters: false,
    typeRoots: [resolve('node_modules/@types')],
  }
  const project = { extends: resolve('tsconfig.json'), compilerOptions, include: ['**/*.ts'] }
  write(join(folder, 'tsconfig.json'), JSON.stringify(project))
  const tsc = [resolve('node_modules/typescript/bin/tsc'), '--pretty', 'false']
  compilerLines = spawnSync(process.execPath, tsc, { cwd: folder, encoding: 'utf8' })
    .stdout.replaceAll(/\n +/g, ' ')
    .split('\n')
})

afterAll(() => rmSync(folder, { recursive: true }))

test('the blocks type-check', () => {
  expect(typeErrors().filter(error => !error.startsWith(samplePage.path))).toEqual([])
})

test('a wrong method or option in a block is a type error', () => {
  expect(typeErrors().filter(error => error.startsWith(samplePage.path))).toEqual([
    expect.stringMatching(/^sample.md:11: .*expectHaelthy/),
    expect.stringMatching(/^sample.md:18: .*pwoer/),
  ])
})

test.for([...blocks.filter(isScenario), samples[3]!])('the scenario at $place is planned', async block => {
  const { code, output } = await plan(block)
  expect(output).not.toMatch(/^skipped:/m)
  expect(code, output).toBe(0)
})

test('a scenario that cannot be planned is found', async () => {
  expect(await plan(samples[4]!)).toEqual({ code: 2, output: expect.stringContaining('pwoer') })
})

/** The blocks of one page share a folder, so that they can import each other by their titles. */
function fileOf({ page, place, marks }: Block): string {
  return join(folder, page, marks.title ?? `line-${place.split(':')[1]}.ts`)
}

/**
 * An `in` block imports as if it were in that folder of the project. A `body` block is the inside of a scenario: its
 * imports stay on top, and the rest may use `t`.
 */
function moduleOf({ text, marks }: Block): string {
  const { in: folder } = marks
  if (folder) return text.replaceAll(/(?<=from ')\.[^']*/g, path => resolve(folder, path))
  if (marks.body === undefined) return text
  const imports = /^import\b[^]*?'$/gm
  return `${text.match(imports)?.join('\n') ?? ''}
export async function body(t: import('haywire').ScenarioContext) {\n${text.replaceAll(imports, '')}\n}`
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
}

/** Each begins with the place of its block. */
function typeErrors(): string[] {
  return compilerLines
    .filter(line => line.includes('error TS'))
    .map(line => {
      const block = [...blocks, ...samples].find(block => line.startsWith(`${relative(folder, fileOf(block))}(`))
      return block ? `${block.place}: ${line.replace(/^.*?\): /, '')}` : line
    })
}

function isScenario({ text }: Block): boolean {
  return /^export default\b/m.test(text)
}

async function plan(block: Block): Promise<{ code: number; output: string }> {
  const [, product] = /from 'haywire\/(ssm|zstack|expressway)'/.exec(block.text) ?? []
  const target = block.marks.target ?? (product ? `${product}-twin` : 'patroni')
  const file = fileOf(block)
  const beside = join(dirname(file), target)
  const { code, stdout, stderr } = await ran(
    runCommand(),
    file,
    '--target',
    existsSync(beside) ? beside : target,
    '--plan',
  )
  return { code, output: stdout + stderr }
}
