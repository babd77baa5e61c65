// Steps the wall clock of a whole node, as a faulty time server or an operator would. Its monotonic clock, on which
// undo timers and flight records rely, does not change.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { clockShift, faultStep } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, undoFile, proofIfOffOrArmed } from '../armed-undo.ts'
import { asRoot, goneWithPower, serviceMs, unlessOff } from '../on-node.ts'
import { inspected, isInBoot, kernelHazards, onlyInBoot, requireOwnKernel } from '../own-kernel.ts'
import { rootRuns, armedRuns } from '../planned.ts'

/** The tolerance of the proofs, in s. Clocks are compared in whole seconds, and a command takes a moment. */
const toleranceS = 5
const leastS = 30

/** They would correct the clock, or give the wrong time to other machines. ntpd exits at a jump of over 1000 s. */
const timeDaemons = ['chronyd', 'chrony', 'ntpd', 'ntp', 'ntpsec', 'openntpd', 'systemd-timesyncd']

interface ClockJump {
  offsetS: number
  /** found on the node before */
  found?: Before
}

interface Before {
  boot: string
  /** when it booted, in seconds since 1970 by its correct clock */
  bootedS: number
  /** its correct clock minus this host's, for a heal after a reboot */
  aheadOfHostS: number
  /** the time daemons that were running */
  daemons: string[]
}

/**
 * Steps the clock of the whole node by at least 30 s: `clockJump(node, { ahead: '10min' })`. Its time daemon is stopped
 * until the heal. Refused for a container, and for the machine that Haywire runs on.
 */
export function clockJump(node: NodeLike, by: { ahead: Duration } | { behind: Duration }): Fault<ClockJump> {
  const name = nameOf(node)
  return {
    kind: 'clock-jump',
    node: name,
    parameters: { offsetS: Math.round(('ahead' in by ? milliseconds(by.ahead) : -milliseconds(by.behind)) / 1000) },
    title:
      'ahead' in by
        ? message('fault.clock-jumps-ahead', 'set the clock of {node} ahead by {time}', { node: name, time: by.ahead })
        : message('fault.clock-jumps-back', 'set the clock of {node} back by {time}', { node: name, time: by.behind }),
  }
}

export const clockJumpKind: FaultKind<ClockJump> = {
  name: 'clock-jump',
  what: 'Steps the wall clock of a whole node ahead or back.',
  details:
    "The node's time daemon is stopped meanwhile. Healing steps the clock back by the same amount, which is a " +
    'second jump. The monotonic and hardware clocks are unchanged. What the node has dated meanwhile keeps its date.',
  effect: () => 'hurt',
  mechanism: 'clock-change',
  needs: ['root-shell', 'own-kernel'],
  step: faultStep({
    parameters: { by: clockShift },
    make: (node, { by }) => clockJump(node, by),
    needs: () => ['kernel-consent'],
  }),
  hazards: kernelHazards(),

  async prepare({ offsetS }, node, context) {
    if (!(Math.abs(offsetS) >= leastS)) throw new Error(`a clock must jump by at least ${leastS} s, not ${offsetS} s`)
    const boot = await requireOwnKernel(node, context)
    const said = await asRoot(
      node,
      `set -e
date -d '+1 seconds' >/dev/null 2>&1 || { echo 'its date command cannot step the clock; GNU date can' >&2; exit 1; }
! grep -qs ${marker} /run/haywire-*.undo || { echo 'its clock has jumped already' >&2; exit 1; }
for unit in ${timeDaemons.join(' ')}; do
  if systemctl is-active --quiet $unit.service 2>/dev/null; then systemctl show $unit.service -p Id; fi
done
read -r up _ < /proc/uptime; echo "clock $(date +%s) \${up%.*}"`,
      context,
    )
    const [, wallS = NaN, upS = NaN] = (/^clock (\d+) (\d+)$/m.exec(said) ?? []).map(Number)
    if (Number.isNaN(wallS)) throw new Error(`the clock of ${node} cannot be read: ${JSON.stringify(said)}`)
    const daemons = [...new Set(said.match(/(?<=^Id=)[\w.@-]+$/gm))]
    return { offsetS, found: { boot, bootedS: wallS - upS, aheadOfHostS: wallS - hostS(), daemons } }
  },

  async inject({ offsetS, found }, node, context) {
    const before = inspected(found)
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: stepBack(offsetS, before), afterMs: deadlineMs }), context)
    context.armed(`the node corrects its clock automatically after ${deadlineMs} ms`)
    // Services that require the daemon must keep running.
    const stop = before.daemons.map(daemon => `systemctl stop --job-mode=ignore-dependencies ${daemon} || exit 1`)
    const script = [onlyInBoot(before.boot), onlyIfArmed(lease), ...stop, onlyIfArmed(lease), step(offsetS)]
    await asRoot(node, script.join('\n'), { ...context, lastsMs: serviceMs })
  },

  prove: ({ offsetS, found }, node, context) => isOffBy(offsetS, inspected(found), node, context),

  async inForce({ offsetS, found }, node, context) {
    const proof = await unlessOff(node, context, () => isOffBy(offsetS, inspected(found), node, context))
    return proof === 'off' ? goneWithPower : proof
  },

  async heal({ offsetS, found }, node, context) {
    if (!found) return
    const script = `(${stepBack(offsetS, found)}) || exit 1\n${disarm(context.lease)}`
    await unlessOff(node, context, () => asRoot(node, script, { ...context, lastsMs: serviceMs }))
  },

  async proveHealed({ found }, node, context) {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const early = await proofIfOffOrArmed(node, context)
    if (early) return early
    return isOffBy(0, found, node, context)
  },

  plan: ({ offsetS }, node) => ({
    do: armedRuns(node, `systemctl stop TIME_DAEMON; ${step(offsetS)}`),
    proof: [rootRuns(node, 'compare date +%s with /proc/uptime')],
    undo: [rootRuns(node, `${step(-offsetS)}; systemctl start TIME_DAEMON`)],
  }),

  undo: (_parameters, node, lease) =>
    `as root on ${node}: sh ${undoFile(lease)}; ${disarmByHand(lease)}; then compare \`date\` with a correct clock`,
}

/** A variable of the undo script, by which a second jump recognizes the first. */
const marker = 'clock_skew'

/** Shell commands that set the marker to the clock's error in s. Within one boot, the uptime gives the correct time. */
function measure({ boot, bootedS, aheadOfHostS }: Before): string {
  return `read -r up _ < /proc/uptime
if ${isInBoot(boot)}; then right=$((${bootedS} + \${up%.*})); else right=${hostS() + aheadOfHostS}; fi
${marker}=$(($(date +%s) - right))`
}

/** A relative step, which is exact however long the command takes to start. */
function step(seconds: number): string {
  return `date -u -s '${seconds < 0 ? '' : '+'}${seconds} seconds' >/dev/null`
}

/** Idempotent: it steps only a clock that is off by about the jump, and not one that something else has set. */
function stepBack(offsetS: number, before: Before): string {
  return [
    measure(before),
    `apart=$((${marker} - (${offsetS})))`,
    `if [ \${apart#-} -lt ${Math.floor(Math.abs(offsetS) / 2)} ]; then ${step(-offsetS)} || exit 1; fi`,
    ...before.daemons.map(daemon => `systemctl start ${daemon} || exit 1`),
  ].join('\n')
}

async function isOffBy(wantedS: number, before: Before, node: string, context: FaultContext): Promise<Proof> {
  const skewS = Number.parseInt(await asRoot(node, `${measure(before)}\necho $${marker}`, context))
  const says = Math.abs(skewS) <= toleranceS ? 'correct' : `${Math.abs(skewS)} s ${skewS < 0 ? 'behind' : 'ahead'}`
  const observed = `the clock of ${node} is ${says}`
  return Math.abs(skewS - wantedS) <= toleranceS
    ? { proven: true, evidence: observed }
    : { proven: false, why: observed }
}

function hostS(): number {
  return Math.floor(Date.now() / 1000)
}
