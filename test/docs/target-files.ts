// Turns a YAML block of the manual into a whole target file, and plans it.
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { vi } from 'vitest'
import { parse, stringify } from 'yaml'
import { printPlan } from '../app/catalogue/print-plan.ts'
import { resolveArguments } from '../../app/cli/run.ts'
import type { Block } from './pages.ts'
import { fakeKubectl } from '../harness/kubernetes/fake-kubectl.ts'

type Mapping = Record<string, unknown>

const bases = parse(readFileSync(join(import.meta.dirname, 'base-targets.yaml'), 'utf8')) as Record<string, Mapping>

/** A block with `system`, or with `name` and `kubernetes`, is whole already. Any other is merged into a base target. */
export function targetFileOf({ text, marks: { system = 'generic', under } }: Block): string {
  const content = parse(text) as Mapping
  if (under === undefined && ('system' in content || ('kubernetes' in content && 'name' in content))) return text
  const base = bases[system]
  if (!base) throw new Error(`system=${system} is not one of: ${Object.keys(bases).join(', ')}`)
  const part = (under?.split('.') ?? []).reduceRight((inner, key) => ({ [key]: inner }), content)
  return stringify(merged(base, part))
}

/** What `haywire run SCENARIOS --target FILE --plan` prints. A block with the mark `target` is a test plan. */
export async function planOf(block: Block, scenarios = 'any'): Promise<string[]> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const file = join(folder.path, 'block.yaml')
  const { target = file } = block.marks
  const text = target === file ? targetFileOf(block) : block.text
  writeFileSync(file, text)
  if (/^kubernetes:/m.test(text)) fakeKubectl()
  for (const [, name = ''] of text.matchAll(/\benv:(\w+)/g)) vi.stubEnv(name, 'example')
  const { usual, all } = await resolveArguments([target === file ? scenarios : file], {
    target,
    defect: [],
    without: [],
  })
  const lines: string[] = []
  await printPlan(usual.described, all, line => lines.push(line.trim()))
  return lines
}

/** A mapping that names a `driver` replaces the base's, because each driver has its own keys. */
function merged(base: unknown, part: unknown): unknown {
  if (!isMapping(base) || !isMapping(part) || 'driver' in part) return part
  return { ...base, ...Object.fromEntries(Object.entries(part).map(([key, value]) => [key, merged(base[key], value)])) }
}

function isMapping(value: unknown): value is Mapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
