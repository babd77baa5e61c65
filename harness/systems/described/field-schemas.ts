// The kinds of text that several parts of a generic cluster's target file share.
import { z } from 'zod'

export const command = z.string().min(1, 'must be a command')

export const pattern = z.string().min(1).refine(isPattern, 'must be a regular expression')

/** Names in one string, as `target new` gets them. */
export function listed(names: string): string[] {
  return names.split(/[\s,]+/).filter(name => name !== '')
}

function isPattern(text: string): boolean {
  try {
    return new RegExp(text) instanceof RegExp
  } catch {
    return false
  }
}
