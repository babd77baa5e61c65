// CPU throttling of a node that is a container: the engine sets the quota, as `docker update` does.
import type { Container, CpuLimit } from '../../access.ts'
import type { FaultContext, FaultKind, Proof } from '../../fault.ts'
import { asRoot, goneWithPower, unlessOff } from '../on-node.ts'
import { quotaAboveUse } from './cpu-use.ts'
import { rootRuns } from '../planned.ts'
import { hasContainers } from '../../target/target.ts'

interface Throttle {
  percent: number
  fitsUse?: true
  /** the container's own limit, which healing restores */
  before?: CpuLimit
}

/** The kernel's default period, in µs. */
const usualPeriod = 100_000
/** The container's control group as it sees it, in cgroup v2 and v1. Prints the quota and the period. */
const readQuota =
  'cd /proc/1/root/sys/fs/cgroup && { cat cpu.max 2>/dev/null || cat cpu/cpu.cfs_quota_us cpu/cpu.cfs_period_us; }'

/** The same fault, but by the engine if the node is a container. */
export function orByEngine<P extends Throttle>(kind: FaultKind<P>): FaultKind<P> {
  return {
    ...kind,

    async prepare(parameters, node, context) {
      const container = context.access.container?.(node)
      if (!container) return (await kind.prepare?.(parameters, node, context)) ?? parameters
      const needed = parameters.fitsUse
        ? await quotaAboveUse('root=/proc/1/root/sys/fs/cgroup group=', node, context)
        : 0
      const percent = Math.max(parameters.percent, needed)
      const has = Math.min(parameters.fitsUse ? Infinity : 100, await percentOf(node, context))
      if (!(percent >= 1 && percent < has))
        throw new Error(`${node} can be throttled to at least 1 and less than ${has} % of one CPU, not ${percent}`)
      return { ...parameters, percent, before: await container.cpuLimit() }
    },

    async inject(parameters, node, context) {
      const { before, percent } = parameters
      if (!before) return kind.inject(parameters, node, context)
      await containerOf(node, context).limitCpu(throttled(before, percent))
    },

    prove: (parameters, node, context) =>
      parameters.before ? isThrottled(parameters, node, context) : kind.prove(parameters, node, context),

    async inForce(parameters, node, context) {
      if (!parameters.before && kind.inForce) return kind.inForce(parameters, node, context)
      const proof = await unlessOff(node, context, () => isThrottled(parameters, node, context))
      return proof === 'off' ? goneWithPower : proof
    },

    async heal(parameters, node, context) {
      if (!parameters.before) return kind.heal(parameters, node, context)
      if (await hasOurLimit(parameters, node, context)) await containerOf(node, context).limitCpu(parameters.before)
    },

    async proveHealed(parameters, node, context) {
      if (!parameters.before) return kind.proveHealed(parameters, node, context)
      const inKernel = await unlessOff(node, context, () => isThrottled(parameters, node, context))
      return (inKernel !== 'off' && inKernel.proven) || (await hasOurLimit(parameters, node, context))
        ? { proven: false, why: `${node} is still throttled` }
        : { proven: true, evidence: `${node} is no longer throttled` }
    },

    plan(parameters, node, target) {
      if (!hasContainers(target) && kind.plan) return kind.plan(parameters, node, target)
      const limit = `with the container engine: limit the container of ${node} to ${parameters.fitsUse ? 'at least ' : ''}${parameters.percent} % of one CPU`
      return { do: [limit], proof: [rootRuns(node, readQuota)] }
    },

    undo(parameters, node, lease, target) {
      if (!parameters.before && target && hasContainers(target))
        return `docker update --cpus FORMER_LIMIT CONTAINER, for the container of ${node}`
      if (!parameters.before) return kind.undo(parameters, node, lease)
      const { nanoCpus, quota } = parameters.before
      const option = nanoCpus > 0 ? `--cpus ${nanoCpus / 1e9}` : `--cpu-quota ${quota || -1}`
      return `docker update ${option} CONTAINER, for the container of ${node}`
    },
  }
}

/** The engine refuses a quota for a container that has `cpus`. */
function throttled(before: CpuLimit, percent: number): CpuLimit {
  return before.nanoCpus > 0
    ? { ...before, nanoCpus: Math.round(percent * 1e7) }
    : { ...before, quota: Math.round(((before.period || usualPeriod) * percent) / 100) }
}

async function hasOurLimit({ before, percent }: Throttle, node: string, context: FaultContext): Promise<boolean> {
  const now = await containerOf(node, context).cpuLimit()
  const ours = before && throttled(before, percent)
  return now.nanoCpus === ours?.nanoCpus && now.quota === ours.quota
}

async function isThrottled({ percent }: Throttle, node: string, context: FaultContext): Promise<Proof> {
  const has = await percentOf(node, context)
  return Math.abs(has - percent) < 0.1
    ? { proven: true, evidence: `the kernel limits ${node} to ${percent} % of one CPU` }
    : { proven: false, why: `the kernel does not limit ${node} to ${percent} % of one CPU` }
}

/** Of one CPU; infinite without a quota. */
async function percentOf(node: string, context: FaultContext): Promise<number> {
  const [quota = NaN, period = NaN] = (await asRoot(node, readQuota, context)).split(/\s+/).map(Number)
  return quota > 0 ? (100 * quota) / period : Infinity
}

function containerOf(node: string, { access }: FaultContext): Container {
  const container = access.container?.(node)
  if (!container) throw new Error(`${node} is not a container`)
  return container
}
