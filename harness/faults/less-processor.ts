// The services of a node get little of its processors, as beside a neighbour that takes all it can.
import { nameOf, type NodeLike } from '../cluster.ts'
import type { Fault, FaultKind } from '../fault.ts'
import { message } from '../message.ts'
import { eventually } from '../time/eventually.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, undoFile, whetherArmed } from './armed-undo.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from './on-node.ts'
import { whyNotThrottle } from './real-time.ts'

/** Where systemd runs the services; our own shell is not among them. */
const slice = 'system.slice'
const property = 'CPUQuota'
/** What `set-property --runtime` writes, by the version of systemd. */
const written = `/run/systemd/system.control/${slice}.d/50-${property}.conf /run/systemd/system/${slice}.d/50-${property}.conf`
const seenWithin = '20s'
/** Of a larger share a single loop, which takes one processor at most, could not show that it is kept. */
const mostPercent = 50
/** A loop gets more than its share where the kernel counts it late: so many times as much at most. */
const slack = 1.5
const loopS = 1

interface CpuThrottle {
  /** of one processor, for all services together */
  percent: number
}

/** `throttleCpu(node, 20)`: all its services share a fifth of one processor. */
export function throttleCpu(node: NodeLike, percent: number): Fault<CpuThrottle> {
  const name = nameOf(node)
  return {
    kind: 'less-processor',
    node: name,
    parameters: { percent },
    title: message('fault.services-share-of-processor', 'the services of {node} share {share} % of a processor', {
      node: name,
      share: percent,
    }),
  }
}

export const lessProcessorKind: FaultKind<CpuThrottle> = {
  name: 'less-processor',
  what: 'The services of a node get little of its processors, as beside a greedy neighbour.',
  details: `By the quota that systemd gives to ${slice}. Shells and virtual machines have slices of their own, and are not held up.`,
  effect: () => 'hurt',
  needs: ['root-shell', 'quotas'],

  async prepare(parameters, node, context) {
    const { percent } = parameters
    if (!(percent >= 1 && percent <= mostPercent))
      throw new Error(`the services of ${node} can be left 1 to ${mostPercent} % of a processor, not ${percent}`)
    const quota = await quotaOf(node, context)
    if (quota !== 'infinity')
      throw new Error(
        quota === ''
          ? `the services of ${node} are not run by systemd, or it knows no quota`
          : `${slice} of ${node} has a quota already (${quota}), and not by us`,
      )
    const unsafe = await whyNotThrottle(node, context)
    if (unsafe !== undefined) throw new Error(unsafe)
    return parameters
  },

  async inject({ percent }, node, context) {
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: end, afterMs: deadlineMs }), context)
    context.armed(`the node takes the quota away by itself after ${deadlineMs} ms`)
    await asRoot(
      node,
      `${onlyIfArmed(lease)}\nsystemctl set-property --runtime ${slice} ${property}=${percent}%`,
      context,
    )
  },

  prove({ percent }, node, context) {
    return proofOf(
      eventually(
        `a loop of ours among the services of ${node} got no more than its share`,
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
            observed: `a loop among the services of ${node} got ${got.toFixed(0)} % of a processor in ${tookS} s`,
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
      ? { proven: false, why: `somebody else has taken the quota of ${node} away` }
      : { proven: true, evidence: `the services of ${node} share ${percent} % of a processor (${quota})` }
  },

  async heal(_parameters, node, context) {
    // Without our undo nothing was done by us: a quota that is there is somebody else's.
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

  undo: (_parameters, node, lease) =>
    `as root on ${node}: systemctl set-property --runtime ${slice} ${property}=; ${disarmByHand(lease)}`,
}

/** What was written is removed, too: nothing but the usual is to be found later. */
const end = `systemctl set-property --runtime ${slice} ${property}=
ended=$?
rm -f ${written}
systemctl daemon-reload && [ $ended = 0 ] || exit 1`

/** A shell command that says it; nothing where there is no systemd, or one that knows none. */
const askQuota = `systemctl show ${slice} -p CPUQuotaPerSecUSec 2>/dev/null`
/** A shell command that fails where none can be given. */
export const hasQuotas = `${askQuota} | grep -q '=.'`

async function quotaOf(node: string, context: Parameters<typeof asRoot>[2]): Promise<string> {
  const said = await asRoot(node, `${askQuota} || :`, context)
  return /^CPUQuotaPerSecUSec=(.*)$/m.exec(said)?.[1] ?? ''
}

/** As cgroup v2 or v1 has it; `max` and -1 mean none. */
async function kernelHasQuota(node: string, context: Parameters<typeof asRoot>[2]): Promise<boolean> {
  const said = await asRoot(
    node,
    `group=$(systemctl show ${slice} -p ControlGroup); group=\${group#*=}
cat /sys/fs/cgroup$group/cpu.max /sys/fs/cgroup/cpu$group/cpu.cfs_quota_us /sys/fs/cgroup/cpu/${slice}/cpu.cfs_quota_us 2>/dev/null || :`,
    context,
  )
  return /^\d/m.test(said)
}

/** Says how long it ran by the processor's clock, as user and as system, and by the wall's, in s. */
const loop = `systemd-run --quiet --scope --slice=${slice} bash --norc -c "TIMEFORMAT='%U %S %R'; time timeout ${loopS} sh -c 'while :; do :; done'; :" 2>&1`
