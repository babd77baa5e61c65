// Clock skew: shifts a service's wall clock ahead or back. The clock keeps running at its normal rate.
import { AccessError } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { message } from '../../message.ts'
import { nodeEnvOf } from '../../own-commands.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { clockShift, faultStep, takes } from '../../fault-step.ts'
import type { ServiceClock } from '../../target/target.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, proofIfOffOrArmed } from '../armed-undo.ts'
import { asRoot, proofOf, unlessOff } from '../on-node.ts'
import { savedEnvironment } from '../saved-environment.ts'
import { rootRuns, armedRuns } from '../planned.ts'

/** The service may pick up the offset only periodically, and an overloaded server answers slowly. */
const seenWithin = '10s'
/** The tolerance of the proof, in s: the service may report whole seconds, and the comparison takes a moment. */
const toleranceS = 5

interface ClockOffset {
  service: string
  /** the service's clock minus the node's, in s */
  offsetS: number
}

/**
 * Shifts the wall clock of one service: `clockOffset(node, 'ssm-web', { ahead: '10min' })`. The service must be listed
 * under `clocks` in the target file.
 */
export function clockOffset(
  node: NodeLike,
  service: string,
  by: { ahead: Duration } | { behind: Duration },
): Fault<ClockOffset> {
  const offsetS = 'ahead' in by ? milliseconds(by.ahead) / 1000 : -milliseconds(by.behind) / 1000
  return {
    kind: 'clock-offset',
    node: nameOf(node),
    parameters: { service, offsetS },
    title:
      'ahead' in by
        ? message('step.clock-ahead', 'the clock of {service} on {node} is {time} ahead', {
            service,
            node,
            time: by.ahead,
          })
        : message('step.clock-behind', 'the clock of {service} on {node} is {time} behind', {
            service,
            node,
            time: by.behind,
          }),
  }
}

export const clockOffsetKind: FaultKind<ClockOffset> = {
  name: 'clock-offset',
  what: 'Clock skew: shifts the clock of one service on a node by some minutes.',
  details:
    'The service is not restarted, and its monotonic clock stays correct. The proof is the time that the service ' +
    'reports. The clocks of the kernel, the database and all other services are unchanged.',
  effect: () => 'hurt',
  mechanism: 'clock-change',
  needs: ['root-shell', 'clocks'],
  step: faultStep({
    parameters: { service: takes.text, by: clockShift },
    make: (node, { service, by }) => clockOffset(node, service, by),
  }),

  async prepare(parameters, node, context) {
    if (Math.abs(parameters.offsetS) <= 2 * toleranceS)
      throw new Error(`an offset of ${parameters.offsetS} s is too small to be proven`)
    const before = await offsetOf(parameters, node, context)
    if (before.offsetS === undefined || Math.abs(before.offsetS) > toleranceS)
      throw new Error(`the clock must be correct before the fault, but ${before.said}`)
    return parameters
  },

  async inject(parameters, node, context) {
    const { set, unset } = clockOf(parameters, context)
    const { lease, deadlineMs } = context
    const undo = `${await savedEnvironment(node, context)}\n${unset}`
    await asRoot(node, arm({ lease, undo, afterMs: deadlineMs }), context)
    context.armed(`the node corrects the clock of ${parameters.service} automatically after ${deadlineMs} ms`)
    await withNodeEnv(
      node,
      `${onlyIfArmed(lease)}\nexport HAYWIRE_OFFSET_S=${signed(parameters.offsetS)}\n${set}`,
      context,
    )
  },

  prove: (parameters, node, context) => proofOf(becomes(parameters.offsetS, parameters, node, context)),

  async inForce(parameters, node, context) {
    const seen = await unlessOff(node, context, () => offsetOf(parameters, node, context))
    if (seen === 'off') return { proven: true, evidence: `${node} is powered off, so no service is running` }
    // A service that was stopped or moved reports no time. The offset still applies to its next start.
    return seen.offsetS === undefined || isAbout(seen.offsetS, parameters.offsetS)
      ? { proven: true, evidence: seen.said }
      : { proven: false, why: seen.said }
  },

  async heal(parameters, node, context) {
    await unlessOff(node, context, () =>
      withNodeEnv(node, `(${clockOf(parameters, context).unset}) || exit 1\n${disarm(context.lease)}`, context),
    )
  },

  async proveHealed(parameters, node, context) {
    const early = await proofIfOffOrArmed(node, context)
    if (early) return early
    return proofOf(becomes(0, parameters, node, context))
  },

  plan({ service, offsetS }, node, { clocks }) {
    const lacking = `the target has no \`clocks.${service}\``
    const { set = lacking, show = lacking, unset = lacking } = clocks?.[service] ?? {}
    return {
      do: armedRuns(node, `export HAYWIRE_OFFSET_S=${signed(offsetS)}\n${set}`),
      proof: [rootRuns(node, show)],
      undo: [rootRuns(node, unset)],
      undoProof: [rootRuns(node, show)],
    }
  },

  undo: (_parameters, node, lease) => `as root on ${node}: sh /run/haywire-${lease}.undo; ${disarmByHand(lease)}`,
}

/** Waits until the service reports the offset. If it is not running, that proves the heal but not the fault. */
function becomes(
  wantedS: number,
  parameters: ClockOffset,
  node: string,
  context: FaultContext,
): Promise<{ observed: string }> {
  return eventually(
    `the clock of ${parameters.service} on ${node} is ${wantedS === 0 ? 'correct' : `off by ${signed(wantedS)} s`}`,
    async () => {
      const { offsetS, said } = await offsetOf(parameters, node, context)
      return {
        value: offsetS,
        satisfied: offsetS === undefined ? wantedS === 0 : isAbout(offsetS, wantedS),
        observed: said,
      }
    },
    { within: seenWithin, every: '100ms', signal: context.signal },
  )
}

/** The time that the service reports, minus the node's; undefined if it reports none. */
async function offsetOf(
  parameters: ClockOffset,
  node: string,
  context: FaultContext,
): Promise<{ offsetS: number | undefined; said: string }> {
  const { service } = parameters
  const { show } = clockOf(parameters, context)
  const [said = '', right = ''] = (
    await withNodeEnv(node, `said=$(${show}); echo "\${said:--}"; date +%s.%N`, context)
  ).split('\n')
  if (said === '-') return { offsetS: undefined, said: `${service} on ${node} reports no time: it is not running` }
  const offsetS = Number(said) - Number(right)
  if (!Number.isFinite(offsetS))
    throw new Error(`${service} on ${node} should print seconds since 1970, but printed ${JSON.stringify(said)}`)
  return {
    offsetS,
    said: `${service} on ${node} reports a clock that is off by ${signed(Math.round(offsetS * 10) / 10)} s`,
  }
}

function withNodeEnv(node: string, command: string, context: FaultContext): Promise<string> {
  return asRoot(node, command, { ...context, userEnv: nodeEnvOf(context.access.target, node) })
}

function isAbout(offsetS: number, wantedS: number): boolean {
  return Math.abs(offsetS - wantedS) <= toleranceS
}

function signed(offsetS: number): string {
  return `${offsetS < 0 ? '' : '+'}${offsetS}`
}

function clockOf({ service }: ClockOffset, { access: { target } }: Pick<FaultContext, 'access'>): ServiceClock {
  const clock = target.clocks?.[service]
  if (!clock)
    throw new AccessError(
      'missing',
      `the target ${target.name} has no way to set the clock of ${service}; services under \`clocks\`: ` +
        `${Object.keys(target.clocks ?? {}).join(', ') || 'no service'}`,
    )
  return clock
}
