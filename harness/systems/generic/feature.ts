// An optional part of a generic cluster, such as fencing or replication: its keys, probes, checks and faults together.
import type { z } from 'zod'
import type { Check } from '../../check.ts'
import type { FaultKind } from '../../fault.ts'
import type { RunEvent, SampleEvent } from '../../history/history.ts'
import type { Lane } from '../../presentation.ts'
import type { ScenarioLimit } from '../../scenario/scenario.ts'
import type { TargetNode } from '../../target/target.ts'
import type { Capability } from '../contract/capability.ts'
import type { Observer, ObserverParts } from '../contract/observer.ts'
import type { CommandInspection, SetupTopic } from '../contract/setup.ts'
import type { SlowProbe } from '../contract/system.ts'
import type { RepeatedCommand } from './sampler/commands.ts'
import type { GenericTarget } from './target.ts'

export interface Feature {
  /** its keys at the top level of the target file */
  keys?: z.core.$ZodLooseShape
  /** its keys below `onNodes` */
  onNodes?: z.core.$ZodLooseShape
  /** its keys below `clientCommands` */
  clientCommands?: z.core.$ZodLooseShape
  /** Reports keys that contradict each other. */
  validate?(target: GenericTarget, wrong: (path: (string | number)[], message: string) => void): void
  capabilities?: Record<string, Capability<GenericTarget>>
  /** what `target new` offers */
  topics?: SetupTopic[]
  /** what `target check` tries */
  trials?(target: GenericTarget): CommandInspection<GenericTarget>[]
  /** its commands that are measured before the first fault */
  commands?(target: GenericTarget, primary: TargetNode | undefined): RepeatedCommand[]
  /** what the history records about the target, for checks and reports */
  noted?(target: GenericTarget): Partial<RunEvent['target']>
  probes?(target: GenericTarget): SlowProbe<GenericTarget>[]
  /** how the samples of its probes are drawn, by probe */
  presenters?: Record<string, (sample: SampleEvent) => Lane>
  observers?(parts: ObserverParts<GenericTarget>): Observer[]
  faults?: FaultKind[]
  checks?: Check[]
  /** @deprecated Ignored. Each check has its own rule, in `judges`. */
  rules?: Record<string, NonNullable<Check['judges']>>
  /** the defaults of its limits */
  limits?: Record<string, ScenarioLimit>
}
