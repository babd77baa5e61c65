// Every test plan, target file and part of one in the manual is accepted by the real parser and can be planned.
import { afterEach, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { blocksOf, parsePage, writtenPages } from './pages.ts'
import { planOf } from './target-files.ts'

const languages = ['yaml', 'yml']
const blocks = writtenPages.flatMap(page => blocksOf(page, languages))

afterEach(() => vi.unstubAllEnvs())

test.for(blocks)('$place is valid', async block => {
  if (block.marks.target !== undefined)
    expect(await planOf(block)).not.toContainEqual(expect.stringMatching(/^skipped/))
  else if (block.marks.other === undefined)
    expect(await planOf(block)).toContainEqual(expect.stringMatching(/^(?:- )?any\//))
  else expect(parse(block.text)).toBeTypeOf('object')
})

test.for([
  ['yaml', 'workload: { perSecnod: 5 }', 'perSecnod'],
  ['yaml under=onNodes', 'srevices: [ nginx ]', 'srevices'],
  ['yaml system=ssm', 'vip: [ 1 ]', 'vip'],
  ['yaml system=ssn', 'name: lab', 'system=ssn'],
  ['yaml', 'name: lab\nsystem: generic', 'nodes'],
])('a mistake is found in a block marked "%s": %s', async ([marks, text, named]) => {
  const [block] = blocksOf(parsePage('docs/new.md', `\`\`\`${marks}\n${text}\n\`\`\``), languages)
  await expect(planOf(block!)).rejects.toThrow(named)
})

test.for(['generic', 'ssm', 'zstack', 'expressway'])(
  'a part can be merged into the base target of %s',
  async system => {
    const [block] = blocksOf(parsePage('docs/new.md', `\`\`\`yaml system=${system}\nname: mine\n\`\`\``), languages)
    expect(await planOf(block!)).toContainEqual(expect.stringMatching(/^target: mine, /))
  },
)
