// Opens a target: starts a twin on this machine, or connects to a real cluster.
import { joinEngine } from '../../harness/engine/share.ts'
import type { Scenario } from '../../harness/scenario.ts'
import type { Target } from '../../harness/target.ts'
import type { Defect } from '../catalogue/defect.ts'
import { withFullPowerControl } from '../catalogue/capabilities.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { heldEpoch } from '../fleet/held.ts'
import { readTargetFile } from './target-file.ts'
import { variantFor } from './variant.ts'
import { findTwin, twinOf } from './twins.ts'
import { requireFree } from './lock.ts'
import { requireReachable } from './reachable.ts'

export interface UpOptions {
  defects: Defect[]
  say(text: string): void
  signal: AbortSignal
  /** keep the twin after this process exits */
  keep?: boolean
  /** the capabilities that the run needs; a twin starts only the extras among them */
  wanted?: readonly string[]
}

export interface UpTarget {
  target: Target
  down(): Promise<void>
}

export interface OpenTarget {
  /** as given on the command line */
  name: string
  system: string
  /** the target file's content; absent for a twin */
  real?: Target
  /** what is known before the target is up; a twin gets its addresses when it starts */
  described: Target
  /** Throws ExitError 3 if the cluster is unreachable or the twin cannot be started. */
  up(options: UpOptions): Promise<UpTarget>
}

/** The twin of that system, in the variant that the scenarios need. */
export function openTwin(system: string, scenarios: Pick<Scenario, 'needs'>[]): OpenTarget {
  return openTarget(`${system}-twin`, variantFor(twinOf(system), scenarios))
}

/** `name` is the name of a twin, or the path of a cluster folder or target file. */
export function openTarget(name: string, demonstration?: string): OpenTarget {
  const twin = findTwin(name)
  if (twin)
    return {
      name,
      system: twin.system,
      described: twin.described(demonstration),
      up: options => twin.up({ ...options, demonstration }),
    }
  const real = withFullPowerControl(readTargetFile(name))
  if (demonstration !== undefined)
    throw new ExitError(exitCodes.usage, '--variant applies only to twins, not to a target file')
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
