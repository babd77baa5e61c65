// The kinds of value that several keys of a target file share.
import { z } from 'zod'
import { hasUnknownProperty, isPattern, meaningsOf, withPosixClasses } from '../../text/pattern-dialects.ts'
import type { KeyFacts } from '../key-facts.ts'

/** The stored values of these keys. */
export type ValuesOf<Keys extends z.core.$ZodShape> = z.output<z.ZodObject<Keys>>

declare module 'zod' {
  /** Lets the compiler check and complete the facts in `.meta()`. */
  interface GlobalMeta extends KeyFacts {}
}

export const name = z.string().regex(/^[a-zA-Z0-9][a-zA-Z0-9._-]*$/, 'must be a name of letters, digits, dots, dashes')

export const absolutePath = z
  .string()
  .regex(/^\/[\w./-]*$/, 'must be an absolute path of letters, digits, dots, dashes')

/** Where commands run. It is stored because other processes, such as `haywire heal`, may start elsewhere. */
export const folder = z
  .string()
  .min(1)
  .default(() => process.cwd())
  .meta({
    writtenAs: 'workingDirectory',
    description: 'Where the commands run. Default: where you started Haywire.',
    variableDefault: true,
  })

export const shellCommand = z.string().min(1).meta({ textKind: 'command' })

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

/** The schema of a reference in a target file. */
export const secretRef = z.templateLiteral([z.enum(['env:', 'file:']), z.string().min(1)], {
  error: 'must refer to a secret as env:NAME or file:/path; a secret itself does not belong here',
})

/** As `openssl x509 -fingerprint -sha256` or a browser shows it. */
export const fingerprint = z
  .string()
  .regex(
    /^(?:.*=)?(?:[^\da-fA-F=]*[\da-fA-F]){64}[^\da-fA-F=]*$/,
    'must be the SHA-256 fingerprint of a certificate: AB:CD:…',
  )

/** A reference is kept under the key `secret`, by which reports know what to redact. */
export const maybeSecret = z.union(
  [
    z
      .string()
      .transform(text => (secretRef.safeParse(text).success ? { secret: text as z.output<typeof secretRef> } : text)),
    z.strictObject({ secret: secretRef.describe('A secret, as `env:NAME` or `file:/path`.') }),
  ],
  { error: 'must be text in quotes, or refer to a secret as env:NAME or file:/path' },
)

export type Mistake = [path: string[], message: string]

export function mistakeIf(isWrong: unknown, path: string[], message: string): Mistake[] {
  return isWrong ? [[path, message]] : []
}

export function oneOrMore<T>(item: z.ZodType<T>): z.ZodType<T[]> {
  return z
    .preprocess(written => (Array.isArray(written) ? written : [written]), z.array(item).min(1, 'is empty'))
    .meta({ shortForm: 'item' })
}
