// CPU throttling: limits the services of a node to a small CPU quota, as a noisy neighbour would.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { faultStep, takes } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, undoFile, whetherArmed } from '../armed-undo.ts'
import { orByEngine } from './container-cpu.ts'
import { quotaAboveUse } from './cpu-use.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from '../on-node.ts'
import { whyNotThrottle } from './real-time.ts'
import { storedId } from '../../history/stored-ids.ts'
import { rootRuns, armedRuns } from '../planned.ts'

/** The slice in which systemd runs services. Haywire's own shell is outside it. */
const slice = 'system.slice'
const property = 'CPUQuota'
/** The files that `set-property --runtime` writes, depending on the systemd version. */
const written = `/run/systemd/system.control/${slice}.d/50-${property}.conf /run/systemd/system/${slice}.d/50-${property}.conf`
const seenWithin = '20s'
/** The proof is a busy loop, which uses at most one CPU, so it could not prove a larger quota. */
const mostPercent = 50
/** The kernel accounts CPU time late, so the loop may exceed its quota by up to this factor. */
const slack = 1.5
const loopS = 1

interface CpuThrottle {
  /** of one CPU, for all services together */
  percent: number
  /** `percent` is a minimum, which grows with the CPU that the services use before the fault */
  fitsUse?: true
}

/**
 * Throttles the node's services: with `throttleCpu(node, 20)` they share 20 % of one CPU. Without a percentage, they
 * get half as much again as they use, and at least 20 %.
 */
export function throttleCpu(node: NodeLike, percent?: number): Fault<CpuThrottle> {
  const name = nameOf(node)
  return {
    kind: storedId('fault', 'throttle-cpu'),
    node: name,
    parameters: percent === undefined ? { percent: 20, fitsUse: true } : { percent },
    title:
      percent === undefined
        ? message('fault.throttle-cpu', 'throttle the CPU of {node}', { node: name })
        : message('fault.services-share-of-processor', 'throttle the services of {node} to {share} % of one CPU', {
            node: name,
            share: percent,
          }),
  }
}

export const throttleCpuKind: FaultKind<CpuThrottle> = orByEngine<CpuThrottle>({
  name: storedId('fault', 'throttle-cpu'),
  what: 'CPU throttling: limits all services of a node to a share of one CPU.',
  details:
    `Sets a systemd CPU quota on ${slice}. Shells and virtual machines are in other slices and not affected. ` +
    "If the node is one of the user's containers, the engine sets the quota.",
  effect: () => 'hurt',
  needs: ['root-shell', 'quotas'],
  step: faultStep({
    parameters: { percent: takes.percent },
    make: (node, { percent }) => throttleCpu(node, percent),
  }),
  hazards: () => [whyNotThrottle],
  examples: [
    {
      name: 'less-processor',
      says: 'has its CPU throttled',
      code: node => `throttleCpu(${node})`,
      imports: 'throttleCpu',
      since: 1,
      order: 11,
      genericOnly: true,
    },
  ],

  async prepare(parameters, node, context) {
    const { percent } = parameters
    if (!(percent >= 1 && percent <= mostPercent))
      throw new Error(`the services of ${node} can be throttled to 1 to ${mostPercent} % of one CPU, not ${percent}`)
    const quota = await quotaOf(node, context)
    if (quota !== 'infinity')
      throw new Error(
        quota === ''
          ? `the services of ${node} are not run by systemd, or it does not support CPU quotas`
          : `${slice} of ${node} already has a quota before the fault (${quota})`,
      )
    const unsafe = await whyNotThrottle(node, context)
    if (unsafe !== undefined) throw new Error(unsafe)
    if (!parameters.fitsUse) return parameters
    return { percent: Math.max(percent, await quotaAboveUse(findGroup, node, context)) }
  },

  async inject({ percent }, node, context) {
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: end, afterMs: deadlineMs }), context)
    context.armed(`the node removes the quota automatically after ${deadlineMs} ms`)
    await asRoot(node, `${onlyIfArmed(lease)}\n${setQuota(percent)}`, context)
  },

  prove({ percent }, node, context) {
    return proofOf(
      eventually(
        `a test loop among the services of ${node} stays within the quota`,
        async () => {
          // systemd exits 0 even if the kernel refused the quota, and a loop on a busy node is slow without one.
          if (!(await kernelHasQuota(node, context)))
            return { value: NaN, satisfied: false, observed: `the kernel of ${node} has no quota for ${slice}` }
          const times = /^([\d.]+) ([\d.]+) ([\d.]+)$/m.exec(await asRoot(node, loop, context)) ?? []
          const [user = NaN, system = NaN, tookS = NaN] = times.slice(1).map(Number)
          const got = (100 * (user + system)) / tookS
          return {
            value: got,
            satisfied: tookS >= loopS && got <= percent * slack,
            observed: `a loop among the services of ${node} got ${got.toFixed(0)} % of one CPU in ${tookS} s`,
          }
        },
        { within: seenWithin, signal: context.signal },
      ),
    )
  },

  async inForce({ percent }, node, context) {
    const quota = await unlessOff(node, context, () => quotaOf(node, context))
    if (quota === 'off') return goneWithPower
    return quota === 'infinity'
      ? { proven: false, why: `something else removed the CPU quota of ${node}` }
      : { proven: true, evidence: `the services of ${node} share ${percent} % of one CPU (${quota})` }
  },

  async heal(_parameters, node, context) {
    // Without the undo file, Haywire has set no quota, so an existing one must stay.
    const ours = `if [ -e ${undoFile(context.lease)} ]; then (${end}) || exit 1; fi`
    await unlessOff(node, context, () => asRoot(node, `${ours}\n${disarm(context.lease)}`, context))
  },

  async proveHealed(_parameters, node, context) {
    const said = await unlessOff(node, context, async () => ({
      quota: await quotaOf(node, context),
      armed: (await asRoot(node, whetherArmed(context.lease), context)).trim(),
    }))
    if (said === 'off') return goneWithPower
    if (said.armed !== '') return { proven: false, why: `the undo on ${node} is still armed` }
    return said.quota === 'infinity'
      ? { proven: true, evidence: `the services of ${node} have no quota` }
      : { proven: false, why: `the services of ${node} still have the quota ${said.quota}` }
  },

  plan: ({ percent }, node) => ({
    do: armedRuns(node, setQuota(percent)),
    proof: [rootRuns(node, loop)],
    undo: [rootRuns(node, end)],
    undoProof: [rootRuns(node, askQuota)],
  }),

  undo: (_parameters, node, lease) =>
    `as root on ${node}: systemctl set-property --runtime ${slice} ${property}=; ${disarmByHand(lease)}`,
})

/** Also removes the drop-in files, so that nothing is left behind. */
const end = `systemctl set-property --runtime ${slice} ${property}=
ended=$?
rm -f ${written}
systemctl daemon-reload && [ $ended = 0 ] || exit 1`

/** A shell command that prints the quota, or nothing if systemd is missing or too old. */
const askQuota = `systemctl show ${slice} -p CPUQuotaPerSecUSec 2>/dev/null`
/** A shell command that fails if no quota can be set. */
export const hasQuotas = `${askQuota} | grep -q '=.'`

async function quotaOf(node: string, context: Parameters<typeof asRoot>[2]): Promise<string> {
  const said = await asRoot(node, `${askQuota} || :`, context)
  return /^CPUQuotaPerSecUSec=(.*)$/m.exec(said)?.[1] ?? ''
}

const findGroup = `root=/sys/fs/cgroup group=$(systemctl show ${slice} -p ControlGroup); group=\${group#*=}`

/** As cgroup v2 or v1 has it; `max` and -1 mean none. */
async function kernelHasQuota(node: string, context: Parameters<typeof asRoot>[2]): Promise<boolean> {
  const said = await asRoot(
    node,
    `${findGroup}
cat $root$group/cpu.max $root/cpu$group/cpu.cfs_quota_us $root/cpu/${slice}/cpu.cfs_quota_us 2>/dev/null || :`,
    context,
  )
  return /^\d/m.test(said)
}

/** Runs a busy loop and prints its user, system and wall-clock time, in s. */
const loop = `systemd-run --quiet --scope --slice=${slice} bash --norc -c "TIMEFORMAT='%U %S %R'; time timeout ${loopS} sh -c 'while :; do :; done'; :" 2>&1`

function setQuota(percent: number): string {
  return `systemctl set-property --runtime ${slice} ${property}=${percent}%`
}
