// Power loss: a node's links go silent, then all its processes die at once. A container loses its unsynced writes only
// in the target's `dataDirectories`.
import type { Access, Knock, PowerState } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import { bootLimitMs, offWithin } from '../../leases/limits.ts'
import { message } from '../../message.ts'
import { nodeOf } from '../../own-commands.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultKind, FaultPlan } from '../../fault.ts'
import { inspectWorkerPower, withWorkers, type PowerOff } from '../kubernetes/worker-power-off.ts'
import { requireRestorable, proofOf } from '../on-node.ts'
import { cleanShutdownSince } from './clean-shutdown.ts'
import { untilCarriedOut } from './interrupted-power-off.ts'
import { deviceOf, isPod, isSwitchedByHand, type Target } from '../../target/target.ts'

/** How long a node must not answer to count as silent, in ms: a hundred times what a LAN needs. */
const silentForMs = 100

const says = { accepts: 'accepts connections', refuses: 'refuses connections', silent: 'is silent' }

/** Cuts the node's power without warning, or that of its worker if it is a pod. Healing powers it on again. */
export function powerOff(node: NodeLike): Fault<PowerOff> {
  return {
    kind: 'power-off',
    node: nameOf(node),
    parameters: {},
    title: message('fault.power-off', 'power off {node}', { node: nameOf(node) }),
  }
}

export const powerOffKind: FaultKind<PowerOff> = withWorkers({
  name: 'power-off',
  what: "Cuts a node's power without warning.",
  details:
    'Its links go silent, then all its processes die at once; the disk is kept. A container loses the writes that ' +
    "were never synced only in the target's dataDirectories.",
  effect: () => 'off',
  needs: ['power'],
  step: { make: node => powerOff(node) },
  needsPerson: (_parameters, node, target) => isSwitchedByHand(target, node),
  examples: [
    {
      name: 'power-off',
      says: 'has no power',
      code: node => `powerOff(${node})`,
      imports: 'powerOff',
      since: 1,
      order: 1,
    },
    {
      name: 'two-power-off',
      says: 'loses power together with a second node',
      code: node => `[${node}, othersThan(${node}, t.cluster)[0]].map(powerOff)`,
      since: 2,
      order: 2,
      imports: 'powerOff',
      helper: 'othersThan',
      needs: ['power', 'three-nodes', 'quorum-rule'],
      genericOnly: true,
      takesAll: true,
      breaksSeveral: true,
    },
    {
      name: 'site-power-off',
      says: 'loses power together with its site',
      code: node => `t.siteOf(${node}).map(powerOff)`,
      since: 2,
      order: 3,
      imports: 'powerOff',
      needs: ['power', 'sites', 'quorum-rule'],
      genericOnly: true,
      takesAll: true,
      breaksSeveral: true,
    },
  ],

  async prepare(parameters, node, { access, signal }) {
    if ((await access.power(node).status(signal)) !== 'on') throw new Error(`${node} is already powered off`)
    await requireRestorable(node, access.power(node), signal)
    await requireProvable(node, access, signal)
    return parameters
  },

  async inject(_parameters, node, { access, signal, doneByHand }) {
    await access.power(node).off(signal)
    if (isSwitchedByHand(access.target, node)) doneByHand?.()
  },

  async prove(_parameters, node, { access, signal }) {
    const observe = async (signal: AbortSignal) => {
      const { power, knock, observed } = await inspect(node, access, { withinMs: silentForMs, signal })
      signal.throwIfAborted()
      // A partitioned node is silent too, so the power driver must confirm that it is off.
      return { value: power, satisfied: power === 'off' && (knock ?? 'silent') === 'silent', observed }
    }
    return proofOf(eventually(`${node} is off and silent`, observe, { within: offWithin, signal }))
  },

  async inForce(_parameters, node, { access, signal }) {
    const { power, observed } = await inspect(node, access, { withinMs: silentForMs, signal })
    if (power === 'off') return { proven: true, evidence: 'power is off' }
    return { proven: false, why: power === 'on' ? `something else powered ${node} on` : observed }
  },

  async heal(_parameters, node, context) {
    const power = context.access.power(node)
    await untilCarriedOut(power, node, context)
    await power.on(context.signal)
  },

  async proveHealed(_parameters, node, { access, signal }) {
    const observe = async (signal: AbortSignal) => {
      const { power, knock, observed } = await inspect(node, access, { withinMs: 500, signal })
      signal.throwIfAborted()
      const isUp = power === 'on' && (knock ?? 'accepts') === 'accepts'
      const outlet = isUp ? await access.power(node).partlyOff?.(signal) : undefined
      // It was still powering off when the command to power on arrived.
      if (power === 'off' || outlet) await access.power(node).on(signal)
      return { value: power, satisfied: isUp && !outlet, observed: outlet ? `no power from ${outlet}` : observed }
    }
    return proofOf(
      eventually(`${node} is on, and ${sayKnock('accepts', node, access)}`, observe, {
        within: `${bootLimitMs(access.target)}ms`,
        every: '100ms',
        signal,
      }),
    )
  },

  disprove: cleanShutdownSince,

  plan: (_parameters, node, target) => plannedPowerOff(node, target),

  undo: (_parameters, node) => `switch ${node} on`,
})

export function plannedPowerOff(node: string, target: Target): FaultPlan {
  const status = { power: 'status' } as const
  return {
    do: [{ power: 'off' }],
    proof: [status, `${node} is off and silent within ${offWithin}`],
    undo: [{ power: 'on' }],
    undoProof: [status, `${node} is on and accepts connections within ${bootLimitMs(target) / 1000}s`],
  }
}

/** For `target check`: completes "its power …". Rejects if a power-off could not be proven or undone. */
export async function inspectPower(node: string, access: Access, signal: AbortSignal): Promise<string> {
  if (isPod(access.target, node)) return inspectWorkerPower(node, { access, signal })
  const state = await access.power(node).status(signal)
  await requireRestorable(node, access.power(node), signal)
  await requireProvable(node, access, signal)
  return `is ${state}${isSwitchedByHand(access.target, node) ? ', and a person switches it' : ''}`
}

/** If a person switches the machine, its silence is the only proof, so it must answer beforehand. */
async function requireProvable(node: string, access: Access, signal: AbortSignal): Promise<void> {
  if (isSwitchedByHand(access.target, node) && (await access.knock(node, { withinMs: 5000, signal })) !== 'accepts')
    throw new Error(`${node} accepts no connections, so its silence could not prove that it was switched off`)
}

/** A BMC may lose power together with its node. Then only the node's silence can be observed. */
async function inspect(
  node: string,
  access: Access,
  { withinMs, signal }: { withinMs: number; signal: AbortSignal },
): Promise<{ power: PowerState | 'unknown'; knock?: Knock; observed: string }> {
  const device = deviceOf(access.target, node)
  // Nothing says which port such a device has, so its power driver is the only proof.
  const hasNoPort = device && !device.ssh && !isSwitchedByHand(access.target, node)
  const [{ power, why }, knock] = await Promise.all([
    access
      .power(node)
      .status(signal)
      .then(
        power => ({ power, why: '' }),
        (error: Error) => ({ power: 'unknown' as const, why: ` (${error.message})` }),
      ),
    hasNoPort ? undefined : access.knock(node, { withinMs, signal }),
  ])
  if (!knock) return { power, observed: `power is ${power}${why}` }
  return { power, knock, observed: `power is ${power}${why}, ${sayKnock(knock, node, access)}` }
}

function sayKnock(knock: Knock, node: string, access: Access): string {
  if (access.container?.(node)) return `its sidecar ${says[knock]}`
  if (nodeOf(access.target, node)?.ssh) return `the SSH port ${says[knock]}`
  return `its address ${knock === 'silent' ? says.silent : 'accepts or refuses connections'}`
}
