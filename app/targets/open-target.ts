// Opens a target: starts a twin on this machine, or connects to a real cluster.
import { stringify } from 'yaml'
import { joinEngine } from '../../harness/engine/share.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { Target } from '../../harness/target/target.ts'
import type { Defect } from '../catalogue/defect.ts'
import { withFullPowerControl } from '../catalogue/capabilities.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { heldEpoch } from '../fleet/held.ts'
import { withProvenDisks } from './data-disks.ts'
import { readTargetFile, readTargetText } from './target-file.ts'
import { variantFor } from './variant.ts'
import { findTwin, twinOf } from './twins.ts'
import { requireFree } from './lock.ts'
import { placesOf } from './places.ts'
import { requireReachable } from './reachable.ts'
import { withShards } from './shards.ts'
import { attach } from './containers/attach.ts'
import { requireNoEarlierFaults } from './earlier-faults.ts'

export interface UpOptions {
  defects: Defect[]
  say(text: string): void
  signal: AbortSignal
  /** keep the twin after this process exits */
  keep?: boolean
  /** the capabilities that the run needs; a twin starts only the extras among them */
  wanted?: readonly string[]
  /** the run has `--destroy` */
  destroy?: boolean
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
      async up(options) {
        const lab = await twin.up({ ...options, demonstration })
        if (lab.target.twin) return lab
        // Virtual machines are inspected like any real ones.
        try {
          return { ...lab, target: await requireReachable(lab.target, { power: true, signal: options.signal }) }
        } catch (error) {
          await lab.down()
          throw error
        }
      },
    }
  const real = readTargetFile(name)
  if (demonstration !== undefined)
    throw new ExitError(exitCodes.usage, '--variant applies only to twins, not to a target file')
  return openReal(name, real)
}

/** Opens what a target file at `path` would describe if it had this content. */
export function openContent(content: object, path: string): OpenTarget {
  const real = readTargetText(Buffer.from(stringify(content)), path)
  return openReal(real.name, real)
}

function openReal(name: string, written: Target): OpenTarget {
  const real = withFullPowerControl(written)
  return {
    name,
    system: real.system,
    real,
    described: real,
    async up({ say, signal, wanted = [], destroy }) {
      // A simulator is outside the engine's group. From inside it, the run would not see the simulator wait for a CPU.
      if (!real.simulator) joinEngine()
      const epoch = heldEpoch(real.name)
      const places = await placesOf(real)
      requireFree(real.name, places, epoch)
      const cluster = { name: real.name, isShared: epoch !== undefined, mayBeNew: real.compose !== undefined }
      await requireNoEarlierFaults({ ...cluster, places })
      // A real cluster stays as it is. Only what Haywire has added to a user's containers is removed.
      const attached = await attach(destroy ? withDataDeletable(real) : real, { say, signal })
      const down = async (): Promise<void> => attached[Symbol.asyncDispose]()
      try {
        // Containers have their ids only now.
        await requireNoEarlierFaults({ ...cluster, places: await placesOf(attached.target) })
        const reached = await requireReachable(attached.target, { power: wanted.includes('power'), signal })
        return { target: await withProvenDisks(await withShards(reached, { say, signal }), say), down }
      } catch (error) {
        await down()
        throw error
      }
    },
  }
}

function withDataDeletable(target: Target): Target {
  return target.kubernetes ? { ...target, kubernetes: { ...target.kubernetes, mayDeleteData: true } } : target
}
