// Validates a hand-written file against its schema, and returns its value or its mistakes with line numbers.
import { documentContentOf, type Content, type Format } from './content.ts'
import { describeMistakes, mistakesOf } from './mistakes.ts'
import type { YamlSource } from './source.ts'

export type ParseResult<T> = { value: T } | { mistakes: string }

/** `complete` adds values that the file may omit, before the schema is applied. */
export function readAs<T>(
  source: YamlSource,
  format: Format<T>,
  complete?: (content: unknown) => unknown,
): ParseResult<T> {
  return validated(documentContentOf(source, format), format, complete)
}

/** Like `readAs`, for content that may come from several files. */
export function validated<T>(
  content: Content,
  format: Format<T>,
  complete: (content: unknown) => unknown = content => content,
): ParseResult<T> {
  if (content.doubts.length > 0) return { mistakes: describeMistakes(content.doubts, content, format) }
  const parsed = format.schema.safeParse(complete(content.value))
  if (parsed.success) return { value: parsed.data }
  return { mistakes: describeMistakes(mistakesOf(parsed.error.issues, content.value, format), content, format) }
}
