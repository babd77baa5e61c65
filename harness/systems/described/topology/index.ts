// The topology of a generic cluster: which nodes serve what.
import { z } from 'zod'
import type { Feature } from '../feature.ts'
import { command } from '../field-schemas.ts'
import { validate } from './validate.ts'

export const topology: Feature = {
  keys: { onWitnesses: z.strictObject({ healthCheck: command.optional() }).optional() },
  validate,
}
