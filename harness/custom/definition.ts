// Validates what a user passes to defineFault and defineCheck, with messages that name the field.
import { z } from 'zod'
import { customName } from '../faults/custom.ts'

/** A field's message: that it is missing, or what it must be. */
export function mustBe(what: string): { error: (issue: { input?: unknown }) => string } {
  return { error: ({ input }) => (input === undefined ? `is missing; it must be ${what}` : `must be ${what}`) }
}

export function text(what: string): z.ZodString {
  return z.string(mustBe(what)).regex(/\S/, mustBe(what))
}

export function callable(what: string): z.ZodType {
  return z.custom(value => typeof value === 'function', mustBe(what))
}

/** An id that Haywire does not use itself. */
export function newName(thing: 'fault' | 'check', builtIn: readonly string[]): z.ZodType<string> {
  const id = mustBe('lowercase words joined by hyphens, such as "my-name"')
  return z
    .string(id)
    .regex(customName, id)
    .refine(name => !builtIn.includes(name), `is taken by a built-in ${thing}; choose another name`)
}

/** An object with these fields and no others. */
export function fields<Shape extends z.ZodRawShape>(shape: Shape): z.ZodObject<Shape, z.core.$strict> {
  const known = Object.keys(shape).join(', ')
  return z.strictObject(shape, {
    error: issue =>
      issue.code === 'unrecognized_keys'
        ? `has no field ${issue.keys.map(key => `\`${key}\``).join(', ')}; its fields are ${known}`
        : `must be an object with the fields ${known}`,
  })
}

/** Throws a TypeError that lists every mistake. `field` is the place of `value` in the definition. */
export function validate(schema: z.ZodType, value: unknown, where: string, field?: string): void {
  const { error } = schema.safeParse(value)
  if (!error) return
  const mistakes = error.issues.map(({ path, message }) => {
    const name = [field ?? [], path].flat().join('.')
    return `${name === '' ? 'the definition' : `\`${name}\``} ${message}`
  })
  throw new TypeError(mistakes.map(mistake => `${where}: ${mistake}`).join('\n'))
}

/** `defineFault "my-name"`, for a definition that has not been validated yet. */
export function placeOf(caller: string, definition: { name?: unknown } | undefined): string {
  return typeof definition?.name === 'string' ? `${caller} ${JSON.stringify(definition.name)}` : caller
}
