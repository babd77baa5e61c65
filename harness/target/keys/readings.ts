// The schema of an entry under `readings`: a source that replaces what Haywire reads from a built-in product.
import { z } from 'zod'
import { exactMistakes } from './exact-read.ts'
import { mistakeIf, oneOrMore, type Mistake } from './fields.ts'
import { sourceFields, sourceMistakes, type Source } from './source.ts'

const word = z.union([z.string().meta({ textKind: 'pattern' }), z.number(), z.boolean()]).transform(String)

const keys = z.strictObject({
  ...sourceFields,
  means: z
    .record(z.string(), oneOrMore(word.refine(written => written.trim() !== '', 'must not be empty')))
    .optional()
    .describe("For each of Haywire's values, the product's words for it. `none` has the text of an empty list."),
})

export type OwnReading = Source & { means?: Record<string, string[]> | undefined }

export const ownReading: z.ZodType<OwnReading> = keys.superRefine((written, context) => {
  for (const [path, message] of mistakesIn(written)) context.addIssue({ code: 'custom', path, message })
})

/** Without one, it applies to the output that Haywire reads anyway. */
export function hasOwnOutput({ command, clientCommand, url, page }: Source): boolean {
  return (command ?? clientCommand ?? url ?? page) !== undefined
}

function mistakesIn({ means = {}, ...source }: OwnReading): Mistake[] {
  const words = Object.values(means).flatMap(all => [...new Set(all)])
  const twice = words.find((one, index) => words.indexOf(one) !== index)
  return [
    ...(hasOwnOutput(source) ? sourceMistakes(source) : exactMistakes(source)),
    ...mistakeIf(twice !== undefined, ['means'], `gives "${twice}" two meanings`),
  ]
}
