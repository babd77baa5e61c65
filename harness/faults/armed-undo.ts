// The undo timer: a node undoes a fault by itself if Haywire is locked out or dies. Healing disarms the timer.
import { quote } from '../access.ts'
import type { FaultContext, Proof } from '../fault.ts'
import { asRoot, goneWithPower, unlessOff } from './on-node.ts'

/** Longer than a command may take, so a node that is only slow does not roll a fault back. */
const usualConfirmWithinMs = 30_000
/** An undo can fail for a moment: a lock is held, or memory is short. */
const attempts = 12
const secondsBetweenAttempts = 5

/** The undo script on the node. To run it by hand: `sh /run/haywire-LEASE.undo`. */
export function undoFile(lease: string): string {
  return `/run/haywire-${lease}.undo`
}

const unit = (lease: string): string => `haywire-${lease}`
const timerFile = (lease: string): string => `/run/haywire-${lease}.wait`
const pidFile = (lease: string): string => `/run/haywire-${lease}.pid`
const unconfirmedFile = (lease: string): string => `/run/haywire-${lease}.unconfirmed`

interface Undo {
  lease: string
  /** shell commands that exit 0 when the fault is gone */
  undo: string
  afterMs: number
  /** The undo runs this early unless a later command has confirmed that the node is still reachable. */
  confirmWithinMs?: number
}

/**
 * Shell commands that arm the timer: `undo` runs after that many ms, even if Haywire dies. They fail unless it starts.
 *
 * The timer is a script that waits for an absolute uptime. A systemd timer will not do: `--on-active` starts again at
 * every daemon-reload (systemd issue 31914), `--on-boot` has another origin in containers, and `--on-calendar` follows
 * the wall clock.
 */
export function arm({ lease, undo, afterMs, confirmWithinMs }: Undo): string {
  const undoScript = `# Undoes a fault of Haywire's, and nothing else.\n(\n${undo}\n) || exit 1\nrm -f /run/haywire-${lease}.*`
  const deadlines = [Math.min(confirmWithinMs ?? afterMs, afterMs), afterMs]
  const timer = `sh ${timerFile(lease)} ${deadlines.map(ms => `$((now + ${Math.ceil(ms / 10)}))`).join(' ')}`
  return `set -e
printf '%s\\n' ${quote(undoScript)} > ${undoFile(lease)}
printf '%s\\n' ${quote(timerScript(lease))} > ${timerFile(lease)}
${confirmWithinMs === undefined ? '' : `: > ${unconfirmedFile(lease)}`}
${readUptime}
if [ -d /run/systemd/system ]; then
  systemd-run --quiet --unit=${unit(lease)} ${timer}
else
  setsid ${timer} </dev/null >/dev/null 2>&1 &
fi
${readUptime}
limit=$((now + 1000))
until [ -s ${pidFile(lease)} ]; do
  ${readUptime}
  [ $now -lt $limit ] && { [ -d /run/systemd/system ] || [ -e /proc/$! ]; } ||
    { echo 'the undo timer did not start; it needs systemd-run or setsid' >&2; exit 1; }
  sleep 0.005
done`
}

/**
 * Applies a fault that could cut our own SSH session. If no command gets through afterwards, the node rolls the fault
 * back within 30 s instead of at the lease's deadline. `applyMs` extends that for a slow `apply`.
 */
export async function applyWithRollback(
  node: string,
  { apply, undo, describeUndo, applyMs = 0 }: { apply: string; undo: string; describeUndo: string; applyMs?: number },
  context: FaultContext,
): Promise<void> {
  const { lease, deadlineMs } = context
  const confirmWithinMs = usualConfirmWithinMs + applyMs
  await asRoot(node, arm({ lease, undo, afterMs: deadlineMs, confirmWithinMs }), context)
  context.armed(`${describeUndo} automatically after ${deadlineMs} ms`)
  await asRoot(node, `${onlyIfArmed(lease)}\n${apply}`, { ...context, lastsMs: applyMs })
  await asRoot(node, `rm -f ${unconfirmedFile(lease)}`, context)
}

/** Shell commands to run before the fault, so that a late command from a dead run cannot inject it after the heal. */
export function onlyIfArmed(lease: string): string {
  return `[ -e ${undoFile(lease)} ] || { echo 'no undo is armed any more' >&2; exit 1; }`
}

/** Shell commands that disarm the timer, if it is armed. Earlier releases armed a `.timer` unit. */
export function disarm(lease: string): string {
  return `if [ -d /run/systemd/system ]; then
  systemctl stop ${unit(lease)}.timer ${unit(lease)}.service 2>/dev/null
  systemctl reset-failed ${unit(lease)}.service 2>/dev/null
elif [ -f ${pidFile(lease)} ]; then
  waiting=$(cat ${pidFile(lease)})
  # The number may belong to another process by now; the name of the lease cannot.
  if tr '\\0' ' ' < /proc/$waiting/cmdline 2>/dev/null | grep -q ${unit(lease)}; then kill -- -$waiting; fi
fi
rm -f /run/haywire-${lease}.*`
}

/** The command that disarms the timer by hand. */
export function disarmByHand(lease: string): string {
  return `systemctl stop '${unit(lease)}.*'; rm -f /run/haywire-${lease}.*`
}

/** Shell commands that print `armed` if the timer is still armed. */
export function whetherArmed(lease: string): string {
  return `if [ -e ${undoFile(lease)} ] || systemctl is-active --quiet ${unit(lease)}.timer 2>/dev/null; then echo armed; fi`
}

/** A heal is proven if the node is off, and unproven if its undo timer is still armed. Otherwise undefined. */
export async function proofIfOffOrArmed(node: string, context: FaultContext): Promise<Proof | undefined> {
  const armed = await unlessOff(node, context, () => asRoot(node, whetherArmed(context.lease), context))
  if (armed === 'off') return goneWithPower
  return armed.trim() === '' ? undefined : { proven: false, why: `the undo on ${node} is still armed` }
}

/** Sets `now` to the uptime in hundredths of a second. The leading 1 keeps `08` from being read as octal. */
const readUptime = 'read -r now _ < /proc/uptime; now=$((${now%.*} * 100 + 1${now#*.} - 100))'

/** Its arguments are two uptimes: the deadline of an unconfirmed fault, and that of a confirmed one. */
function timerScript(lease: string): string {
  return `echo $$ > ${pidFile(lease)}
{ echo -1000 > /proc/$$/oom_score_adj; } 2>/dev/null
wait_until() {
  while ${readUptime}; [ $now -lt $1 ]; do sleep $((($1 - now) / 100)).$((($1 - now) % 100 / 10))9; done
}
wait_until $1
[ -e ${unconfirmedFile(lease)} ] || wait_until $2
attempt=1
while [ -e ${undoFile(lease)} ] && ! sh ${undoFile(lease)} && [ $attempt -lt ${attempts} ]; do
  attempt=$((attempt + 1))
  sleep ${secondsBetweenAttempts}
done`
}
