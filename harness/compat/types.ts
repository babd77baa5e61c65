// Released interfaces whose members have other names today.
import type { Finding } from '../checks/analysis/findings.ts'
import type { RoleSamples } from '../checks/analysis/roles.ts'
import type { Capability } from '../systems/contract/capability.ts'
import type { Target } from '../target/target.ts'
import type { Writer } from '../workload/workload.ts'

export interface Gift<T extends Target = Target> {
  called: string
  given(target: T): T
}

export interface CapabilityWithGift<T extends Target = Target> extends Capability<T> {
  gift?: Gift<T>
}

export interface Maker extends Omit<Writer, 'writes'> {
  words: { create: string; read: string; clients: string }
}

export interface PrimaryEvidence {
  what: string
  held: RoleSamples
  limitMs: number
  skewMs?: number
  missing: Finding[]
}
