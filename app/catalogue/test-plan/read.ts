// Reads a plan file, however it was saved, and refuses the mistakes that show without a target.
import { ExitError, exitCodes } from '../../exit.ts'
import { documentContentOf, type Format, type Mistake } from '../../input/content.ts'
import { describeMistakes } from '../../input/mistakes.ts'
import { readAs } from '../../input/read.ts'
import { aliasesOf, textKindsOf } from '../../input/schema-facts.ts'
import { parseSource, readLimited } from '../../input/source.ts'
import { mistakesIn } from './rules.ts'
import { testPlanSchema, type TestPlan } from './schema.ts'

const format: Format<TestPlan> = {
  schema: testPlanSchema,
  aliases: aliasesOf([testPlanSchema]),
  kindOf: textKindsOf(testPlanSchema),
  placeOf,
}

/** `refusal` gives later mistakes their lines. Throws ExitError 2. */
export function readTestPlan(
  path: string,
  bytes: Uint8Array = readLimited(path),
): { plan: TestPlan; refusal: (mistakes: Mistake[]) => ExitError } {
  const source = parseSource(bytes, path)
  if (source.document.contents === null) throw new ExitError(exitCodes.usage, `${path} is empty`)
  if (source.document.has('system') && !source.document.has('cases'))
    throw new ExitError(exitCodes.usage, `${path} is a target file, not a test plan. Write --target ${path}`)
  const invalid = (lines: string): ExitError =>
    new ExitError(exitCodes.usage, `${path} is not a valid test plan:\n${lines}`)
  const refusal = (mistakes: Mistake[]): ExitError =>
    invalid(describeMistakes(mistakes, documentContentOf(source, format), format))
  const read = readAs(source, format)
  if ('mistakes' in read) throw invalid(read.mistakes)
  const mistakes = mistakesIn(read.value)
  if (mistakes.length > 0) throw refusal(mistakes)
  return { plan: read.value, refusal }
}

/** `case 5.10, step 2, check.expect`, as the reports number them. */
function placeOf([top, index, ...inCase]: string[], content: unknown): string | undefined {
  const id = (content as Partial<TestPlan> | null)?.cases?.[Number(index)]?.id
  if (top?.toLowerCase() !== 'cases' || typeof id !== 'string') return undefined
  const [key, step = '', ...inStep] = inCase
  const isStep = key?.toLowerCase() === 'steps' && /^\d+$/.test(step)
  const rest = isStep ? [`step ${Number(step) + 1}`, inStep.join('.')] : [inCase.join('.')]
  return [`case ${id}`, ...rest].filter(Boolean).join(', ')
}
