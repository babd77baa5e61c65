// Kernel panic: a node stops at once, as in a power loss, but its power stays on and its links stay up.
import { AccessError, type Access } from '../../access.ts'
import { isUnanswered } from '../../running-actions.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { readBoot } from '../../leases/boot.ts'
import { isOff } from '../../leases/fenced-nodes.ts'
import { bootLimitMs } from '../../leases/limits.ts'
import { message } from '../../message.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { inspectKdump, sayNewDumps, type Kdump } from './kdump.ts'
import { requireRestorable, asRoot, proofOf } from '../on-node.ts'
import { inspected, kernelHazards, onlyInBoot, requireOwnKernel } from '../own-kernel.ts'
import { rootRuns } from '../planned.ts'
import { isSwitchedByHand } from '../../target/target.ts'

const crashedWithin = '30s'
/** A kernel answers a connection attempt by itself, however busy the node is. A lost packet is sent again after 1 s. */
const silentForMs = 1500
/** Before a reset, the node has this long to answer: three attempts. */
const lastChanceMs = 4000
/** Without a power driver, only the node itself can end the fault. A cluster has failed over by then. */
const unpoweredRebootS = 60
/** A dump and the boot after it may take this long from the heal on. Then kdump counts as hung. */
const dumpLimitMs = 900_000

const trigger = '/proc/sysrq-trigger'
/** The seconds from a panic to the reboot; 0 means never. A reboot resets it. */
const panicTimeout = '/proc/sys/kernel/panic'

interface KernelCrash {
  /** the id of the boot that is to end, read before */
  boot?: string
  /** present if the node writes a dump */
  kdump?: Kdump
}

/**
 * Makes the node's kernel panic. Healing resets the node, unless it has rebooted already. Refused for a container, and
 * for the machine that Haywire runs on.
 */
export function crashKernel(node: NodeLike): Fault<KernelCrash> {
  return {
    kind: 'kernel-crash',
    node: nameOf(node),
    parameters: {},
    title: message('fault.kernel-crash', 'crash the kernel of {node}', { node: nameOf(node) }),
  }
}

export const kernelCrashKind: FaultKind<KernelCrash> = {
  name: 'kernel-crash',
  what: "Makes a node's kernel panic.",
  details:
    `Writes to ${trigger}. Unsynced writes are lost, and the power stays on. The node's own kernel.panic, kdump ` +
    'and watchdog act as configured. Healing resets a node that still hangs; without a power driver, it reboots by ' +
    `itself after ${unpoweredRebootS} s.`,
  effect: () => 'off',
  mechanism: 'crash',
  keepsPower: true,
  needs: ['root-shell', 'own-kernel'],
  step: { needs: () => ['kernel-consent'], make: node => crashKernel(node) },
  needsPerson: (_parameters, node, target) => isSwitchedByHand(target, node),
  hazards: kernelHazards(async (node, context) => void (await inspectKdump(node, context))),
  lastsMs: dumpLimitMs,

  async prepare(_parameters, node, context) {
    const boot = await requireOwnKernel(node, context)
    const { access, signal } = context
    await asRoot(node, `[ -w ${trigger} ] || { echo 'its kernel has no ${trigger}' >&2; exit 1; }`, context)
    if (access.target.power) await requireRestorable(node, access.power(node), signal)
    const kdump = await inspectKdump(node, context)
    return { boot, ...(kdump && { kdump }) }
  },

  async inject({ boot }, node, context) {
    const guard = onlyInBoot(inspected(boot))
    const rebootS = context.access.target.power ? Math.ceil(context.deadlineMs / 1000) : unpoweredRebootS
    context.armed(`the node reboots automatically after ${rebootS} s, unless it has a kernel.panic of its own`)
    await asRoot(node, `${guard}\n(${crash(rebootS)}) </dev/null >/dev/null 2>&1 &`, context).catch(
      (error: unknown) => {
        if (!isUnanswered(error)) throw error
      },
    )
  },

  prove({ boot }, node, { access, signal }) {
    const observe = async (until: AbortSignal) => {
      const state = await stateOf(boot, node, access, until)
      return { value: state, satisfied: state === 'silent' || state === 'rebooted', observed: `${node} ${says[state]}` }
    }
    return proofOf(eventually(`the kernel of ${node} has crashed`, observe, { within: crashedWithin, signal }))
  },

  async inForce({ boot, kdump }, node, { access, signal }) {
    const state = await stateOf(boot, node, access, signal)
    const observed = `${node} ${says[state]}`
    // The kernel that writes a dump may be on the network.
    const isDown = state === 'silent' || (state === 'starting' && kdump !== undefined)
    return isDown ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  async heal({ boot, kdump }, node, context) {
    const { access, signal } = context
    if (kdump) await awaitDump(boot, node, context)
    if (boot === undefined || !access.target.power) return
    const power = access.power(node)
    if ((await power.status(signal)) === 'on') {
      if ((await access.knock(node, { withinMs: lastChanceMs, signal })) !== 'silent') {
        // An earlier heal may have ended between two outlets.
        if (await power.partlyOff?.(signal)) await power.on(signal)
        return
      }
      if (context.mayBeLate) await requireOthersAnswer(node, context)
      await power.off(signal)
    }
    await power.on(signal)
  },

  proveHealed({ boot, kdump }, node, { access, signal }) {
    const observe = async (until: AbortSignal) => {
      const state = await stateOf(boot, node, access, until)
      // The cluster may fence it only now.
      if (state === 'silent' && access.target.power && (await access.power(node).status(until)) === 'off')
        await access.power(node).on(until)
      const dumped =
        kdump && state === 'rebooted' ? `; ${await sayNewDumps(kdump, node, { access, signal: until })}` : ''
      const observed = `${node} ${says[state]}${dumped}`
      return { value: state, satisfied: state === 'rebooted' || state === 'alive', observed }
    }
    const within = `${bootLimitMs(access.target)}ms` as const
    return proofOf(eventually(`${node} runs again`, observe, { within, every: '1s', signal }))
  },

  plan: (_parameters, node, target) => ({
    do: [rootRuns(node, crash(target.power ? 'DEADLINE' : unpoweredRebootS))],
    proof: [`${node} is silent or has rebooted within ${crashedWithin}`],
    undo: target.power
      ? [`wait for kdump, if it runs; then, only if ${node} is still silent:`, { power: 'off' }, { power: 'on' }]
      : [`wait until ${node} has rebooted`],
  }),

  undo: ({ kdump }, node) =>
    `if ${node} does not answer${kdump ? ' and kdump has finished' : ''}, reset it or switch it off and on`,
}

const says = {
  silent: 'is silent',
  starting: 'is on the network, but runs no commands',
  alive: 'runs the same kernel as before',
  rebooted: 'has booted again',
}

async function stateOf(
  boot: string | undefined,
  node: string,
  access: Access,
  signal: AbortSignal,
): Promise<keyof typeof says> {
  const knock = await access.knock(node, { withinMs: silentForMs, signal })
  if (knock !== 'accepts') return knock === 'silent' ? 'silent' : 'starting'
  const now = await readBoot(access, node, signal).catch((error: unknown) => {
    if (!(error instanceof AccessError)) throw error
  })
  if (!now) return 'starting'
  return boot === undefined || now.id.startsWith(boot) ? 'alive' : 'rebooted'
}

/** A reset would cut the dump short. Resolves when the node runs again or is off, or when kdump counts as hung. */
async function awaitDump(boot: string | undefined, node: string, { access, signal }: FaultContext): Promise<void> {
  const observe = async (until: AbortSignal): Promise<PollResult<undefined>> => {
    const state = await stateOf(boot, node, access, until)
    const satisfied = state === 'rebooted' || state === 'alive' || (await isOff(node, access, until))
    return { value: undefined, satisfied, observed: says[state] }
  }
  await proofOf(
    eventually(`${node} has written its dump`, observe, { within: `${dumpLimitMs}ms`, every: '1s', signal }),
  )
}

/** Long after the crash, the node may be serving again, and be silent only because this host has lost its network. */
async function requireOthersAnswer(node: string, { access, signal }: FaultContext): Promise<void> {
  const others = access.target.nodes.filter(({ name }) => name !== node)
  const knocks = await Promise.all(others.map(({ name }) => access.knock(name, { withinMs: lastChanceMs, signal })))
  if (knocks.every(knock => knock === 'silent'))
    throw new Error(`no node answers, so ${node} may be running and out of this host's reach; it was not reset`)
}

function crash(rebootS: number | string): string {
  // The pause lets the command's answer leave the node. The last line is reached only if the kernel has survived.
  return `sleep 0.2
read -r usual < ${panicTimeout}
[ $usual != 0 ] || echo ${rebootS} > ${panicTimeout} || exit 1
echo c > ${trigger}
echo $usual > ${panicTimeout}`
}
