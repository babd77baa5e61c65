// The facts that a target file's `readings` can replace.
import type { FactName } from '../../contract/fact.ts'
import { configurationFact } from './configuration.ts'
import { hostFacts } from './hosts-page.ts'
import { statusFacts } from './status.ts'
import { versionFact } from './version.ts'

const anyTarget = { nodes: [] }

export const facts: FactName[] = [
  ...Object.values(statusFacts(anyTarget)),
  configurationFact,
  versionFact,
  ...Object.values(hostFacts(anyTarget)),
]
