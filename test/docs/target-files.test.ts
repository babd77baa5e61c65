// Every target file in the manual, and every part of one, is accepted by the real parser and can be planned.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { printPlan } from '../../app/catalogue/plan.ts'
import { resolveArguments } from '../../app/cli/run.ts'
import { blocksOf, parsePage, writtenPages, type Block } from './pages.ts'
import { targetFileOf } from './target-files.ts'

const languages = ['yaml', 'yml']
const blocks = writtenPages.flatMap(page => blocksOf(page, languages))

afterEach(() => vi.unstubAllEnvs())

test.for(blocks)('$place is valid', async block => {
  if (block.marks.other === undefined) expect(await planOf(block)).toContainEqual(expect.stringMatching(/^any\//))
  else expect(parse(block.text)).toBeTypeOf('object')
})

test.for([
  ['yaml', 'workload: { perSecnod: 5 }', 'perSecnod'],
  ['yaml under=onNodes', 'srevices: [ nginx ]', 'srevices'],
  ['yaml system=ssm', 'vip: [ 1 ]', 'vip'],
  ['yaml system=ssn', 'name: lab', 'system=ssn'],
  ['yaml', 'name: lab\nsystem: described', 'nodes'],
])('a mistake is found in a block marked "%s": %s', async ([marks, text, named]) => {
  const [block] = blocksOf(parsePage('docs/new.md', `\`\`\`${marks}\n${text}\n\`\`\``), languages)
  await expect(planOf(block!)).rejects.toThrow(named)
})

test.for(['described', 'ssm', 'zstack', 'expressway'])(
  'a part can be merged into the base target of %s',
  async system => {
    const [block] = blocksOf(parsePage('docs/new.md', `\`\`\`yaml system=${system}\nname: mine\n\`\`\``), languages)
    expect((await planOf(block!))[0]).toMatch(/^target: mine, /)
  },
)

/** What `haywire run any --target FILE --plan` prints. */
async function planOf(block: Block): Promise<string[]> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const target = join(folder.path, 'target.yaml')
  const text = targetFileOf(block)
  writeFileSync(target, text)
  for (const [, name = ''] of text.matchAll(/\benv:(\w+)/g)) vi.stubEnv(name, 'example')
  const { usual, all } = await resolveArguments(['any'], { target, defect: [], without: [] })
  const lines: string[] = []
  await printPlan(usual.described, all, line => lines.push(line.trim()))
  return lines
}
