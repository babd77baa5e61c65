// Where a cluster comes from: a twin that is started here, or a real one that is there already.
import { joinEngine } from '../../harness/engine/share.ts'
import type { Scenario } from '../../harness/scenario.ts'
import type { Target } from '../../harness/target.ts'
import type { Defect } from '../catalogue/defect.ts'
import { withWholePower } from '../catalogue/capabilities.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { heldEpoch } from '../fleet/held.ts'
import { readTargetFile } from './target-file.ts'
import { demonstrationFor } from './demonstration.ts'
import { findTwin, twinOf } from './twins.ts'
import { requireFree } from './lock.ts'
import { requireReachable } from './reachable.ts'

export interface UpOptions {
  defects: Defect[]
  say(text: string): void
  signal: AbortSignal
  /** the twin may stay when this process has ended */
  keep?: boolean
  /** capabilities: a twin has those of its extras that are among them */
  wanted?: readonly string[]
}

export interface UpTarget {
  target: Target
  down(): Promise<void>
}

export interface OpenTarget {
  /** as it was asked for */
  name: string
  system: string
  /** the target file's content; absent for a twin */
  real?: Target
  /** the target as far as it is known before it is up: a twin's addresses are chosen when it starts */
  described: Target
  /** Throws ExitError 3 when the cluster cannot be reached, or the twin cannot be made. */
  up(options: UpOptions): Promise<UpTarget>
}

/** A twin of that system, in the demonstration that the scenarios need. */
export function openTwin(system: string, scenarios: Pick<Scenario, 'needs'>[]): OpenTarget {
  return openTarget(`${system}-twin`, demonstrationFor(twinOf(system), scenarios))
}

/** The name of a twin, in that one of its demonstrations, or the path of a cluster's folder or of a target file. */
export function openTarget(name: string, demonstration?: string): OpenTarget {
  const twin = findTwin(name)
  if (twin)
    return {
      name,
      system: twin.system,
      described: twin.described(demonstration),
      up: options => twin.up({ ...options, demonstration }),
    }
  const real = withWholePower(readTargetFile(name))
  if (demonstration !== undefined)
    throw new ExitError(exitCodes.usage, '--variant is for twins; a real cluster is what it is')
  return {
    name,
    system: real.system,
    real,
    described: real,
    async up({ signal, wanted = [] }) {
      joinEngine()
      requireFree(real.name, heldEpoch(real.name))
      return {
        target: await requireReachable(real, { power: wanted.includes('power'), signal }),
        async down() {
          /* a real cluster stays as it is */
        },
      }
    },
  }
}
