// `assertedCheck` with the positional arguments of released versions.
import type { Check } from '../check.ts'
import { assertedCheck } from '../checks/analysis/steps.ts'
import type { Need } from '../target/needs.ts'

export function fromSteps(name: string, statement: string, needs?: Need[]): Check {
  return assertedCheck({ name, statement, ...(needs ? { needs } : {}) })
}
