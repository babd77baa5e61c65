// The kinds of text that several parts of a generic cluster's target file share.
import { z } from 'zod'
import { hasUnknownProperty, isPattern, meaningsOf, withPosixClasses } from '../../text/pattern-dialects.ts'

export const command = z.string().min(1, 'must be a command').meta({ textKind: 'command' })

export const pattern = z.string().min(1).overwrite(withPosixClasses).refine(isPattern, 'must be a regular expression')

/** A pattern for what fails a check. One that never matches would switch the check off. */
export const failurePattern = z
  .string()
  .min(1)
  .overwrite(withPosixClasses)
  .refine(text => meaningsOf(text).length > 0, 'must be a regular expression')
  .refine(text => !hasUnknownProperty(text), 'must name a Unicode category or script in \\p{…}, such as Lu or Greek')

/** A pattern for what a check ignores. One that matches everything would switch the check off. */
export const selectivePattern = z
  .string()
  .refine(
    text => !isPattern(text) || !new RegExp(text).test(''),
    'must not match the empty string, because it could then match everything (look for a stray `|`, `*` or `?`)',
  )
  .pipe(pattern)

/** Names in one string, as `target new` gets them. */
export function listed(names: string): string[] {
  return names.split(/[\s,]+/).filter(name => name !== '')
}
