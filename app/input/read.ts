// Validates a hand-written file against its schema, and returns its value or its mistakes with line numbers.
import { contentOf, type Format } from './content.ts'
import { describeMistakes, mistakesOf } from './mistakes.ts'
import type { Source } from './source.ts'

export type Read<T> = { value: T } | { mistakes: string }

/** `complete` adds values that the file may omit, before the schema is applied. */
export function readAs<T>(
  source: Source,
  format: Format<T>,
  complete: (content: unknown) => unknown = content => content,
): Read<T> {
  const content = contentOf(source, format)
  if (content.doubts.length > 0) return { mistakes: describeMistakes(content.doubts, content) }
  const parsed = format.schema.safeParse(complete(content.value))
  if (parsed.success) return { value: parsed.data }
  return { mistakes: describeMistakes(mistakesOf(parsed.error.issues, content.value, format), content) }
}
