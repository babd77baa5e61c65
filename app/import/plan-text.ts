// Writes an imported plan as YAML, and proves that `haywire run` reads back exactly the same texts.
import { isDeepStrictEqual } from 'node:util'
import { Document, isMap, visit } from 'yaml'
import { oneLine } from '../../reports/redact.ts'
import { readTestPlan } from '../catalogue/test-plan/read.ts'
import type { TestPlan } from '../catalogue/test-plan/schema.ts'
import { ExitError } from '../exit.ts'
import { sizeLimitBytes } from '../input/source.ts'
import { NotImportable } from './table.ts'

export function planText(plan: TestPlan, comments: string[]): string {
  const document = new Document(plan, { aliasDuplicateObjects: false })
  document.commentBefore = comments.map(line => ` ${oneLine(line)}`).join('\n')
  visit(document, {
    Seq(_, { items }) {
      for (const item of items.slice(1)) if (isMap(item) && item.has('id')) item.spaceBefore = true
    },
    Scalar(_, scalar) {
      if (typeof scalar.value !== 'string') return
      if (scalar.value.includes('\n')) scalar.type = 'BLOCK_LITERAL'
      // The reader of plans takes typographic quotes and full-width brackets for YAML's own.
      else if (/^[^\p{L}\d]/u.test(scalar.value)) scalar.type = 'QUOTE_SINGLE'
    },
  })
  const text = document.toString({ lineWidth: 0, singleQuote: true })
  const bytes = Buffer.from(text)
  if (bytes.length > sizeLimitBytes)
    throw new NotImportable(`a plan may have ${sizeLimitBytes / 1024} KiB. Split the document, or use --table`)
  if (!isDeepStrictEqual(readBack(bytes), plan))
    throw new NotImportable('a plan would not keep its texts exactly. This is a bug in Haywire')
  return text
}

function readBack(bytes: Buffer): TestPlan {
  try {
    return readTestPlan('the result', bytes).plan
  } catch (cause) {
    if (!(cause instanceof ExitError)) throw cause
    // No file is written, so its line numbers would not help.
    throw new NotImportable(cause.message.replace(/^ *line \d+: /gm, '  '), { cause })
  }
}
