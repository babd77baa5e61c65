// Injects and undoes a user's fault with an undo timer. That needs both commands in the root shell of one machine.
import { quote } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import { undoNotNeeded } from '../../leases/journal.ts'
import { nodeOf } from '../../own-commands.ts'
import { isPlainCommand } from '../../source.ts'
import { hasRootShell, type Target } from '../../target/target.ts'
import { applyWithRollback, disarm, disarmByHand, onlyIfArmed, whetherArmed } from '../armed-undo.ts'
import { environmentFile, savedEnvironment } from '../saved-environment.ts'
import { machineFor, variablesFor, type Aimed, type CustomFault, type FaultStep } from './parameters.ts'
import { currentEnv, inShell, observe, proofScript, readingOf, succeed } from './run.ts'
import { isUnseen } from './unseen.ts'

export interface RootCommands {
  machine: string
  inject: string
  undo: string
  /** set if the timer can read them: both are plain commands on that machine too */
  proofs?: { prove: string; proveUndone: string }
  env: CustomFault['env']
}

/** Undefined if the fault cannot have a timer. */
export function rootCommandsOf(fault: CustomFault, victim: string, target?: Target): RootCommands | undefined {
  const steps = [fault.commands.inject, fault.commands.undo]
  const machine = machineFor(fault.commands.inject, fault, victim)
  const commandOf = (step: FaultStep | undefined): string | undefined => {
    if (machineFor(step, fault, victim) !== machine) return undefined
    if (typeof step !== 'object') return step
    const { on: _on, ...source } = step
    const isRoot = target && hasRootShell(nodeOf(target, machine) ?? {}) && isPlainCommand(source, target, machine)
    return isRoot ? source.command : undefined
  }
  const [inject, undo] = steps.map(commandOf)
  if (inject === undefined || undo === undefined || (fault.effect === 'off' && machine === victim)) return undefined
  const env = steps.every(step => typeof step === 'string') ? fault.env : variablesFor(fault, victim, target)
  const [prove, proveUndone] = [fault.commands.prove, fault.commands.proveUndone].map(commandOf)
  return { machine, inject, undo, env, ...(prove && proveUndone && { proofs: { prove, proveUndone } }) }
}

export async function injectArmed(commands: RootCommands, aimed: Aimed<FaultContext>): Promise<void> {
  const { fault, context } = aimed
  const environment = await savedEnvironment(commands.machine, context)
  await applyWithRollback(
    commands.machine,
    {
      apply: `${environment}\n${injectScript(commands, context.lease)}`,
      undo: `${environment}\n${undoScript(commands, context.lease, exitIfUnchanged(commands, aimed))}`,
      describeUndo: 'the node runs the undo command',
      applyMs: fault.timeoutMs,
    },
    context,
  )
}

export async function healArmed(commands: RootCommands, aimed: Aimed<FaultContext>): Promise<string | void> {
  const { lease, unproven } = aimed.context
  const there = { ...aimed, node: commands.machine }
  const env = { ...commands.env, ...currentEnv(aimed) }
  // Not armed: the fault never began, the node or a person undid it, or the node rebooted and may still have it.
  if (!(await isArmed(commands, aimed)) && (await observe('proveUndone', aimed).catch(() => undefined))?.satisfied)
    return void (await succeed('undo', `rm -f ${environmentFile(lease)}`, there))
  if (unproven) {
    await succeed('undo', endInject(lease), there)
    // The timer may be unable to read the proofs, so it must not fire while Haywire waits for a late effect.
    if ((await readingOf(aimed)) === 'as before') await succeed('undo', disarm(lease), there)
    if (await isUnseen(aimed)) return succeed('undo', disarm(lease), there).then(() => undoNotNeeded)
  }
  await succeed('undo', `${undoScript({ ...commands, env }, lease)} || exit\n${disarm(lease)}`, there)
}

export async function isArmed({ machine }: RootCommands, aimed: Aimed<FaultContext>): Promise<boolean> {
  return (await succeed('undo', whetherArmed(aimed.context.lease), { ...aimed, node: machine })) !== ''
}

export function sayArmedUndo({ machine, undo, env }: RootCommands, lease: string): string {
  // As the user wrote it, if it needs no variables and another command can follow it on the same line.
  const command = /[\n#]|[;&]\s*$|HAYWIRE_/.test(undo) ? inShell(undo, env) : undo
  return `as root on ${machine}: ${command}; ${disarmByHand(lease)}`
}

/** Holds the process group of an `inject` that is still running. */
const injectingFile = (lease: string): string => `/run/haywire-${lease}.injecting`
/** Exists once `inject` has begun, unless it has failed. */
const acceptedFile = (lease: string): string => `/run/haywire-${lease}.accepted`

function injectScript({ inject, env }: RootCommands, lease: string): string {
  const script = `echo $$ > ${injectingFile(lease)}
(${onlyIfArmed(lease)}) && touch ${acceptedFile(lease)} && ${inShell(inject, env)}
code=$?
rm -f ${injectingFile(lease)}
[ $code = 0 ] || { rm -f ${acceptedFile(lease)}; echo "\\\`inject\\\` exited $code" >&2; }
exit $code`
  return `setsid /bin/sh -c ${quote(script)} || exit`
}

function undoScript({ undo, env }: RootCommands, lease: string, guard = ''): string {
  return `${endInject(lease)}\n${guard}\n${inShell(undo, env)}`
}

/** Keeps the timer from removing what a refused `inject` never made. Haywire's own heal reads the proofs again. */
function exitIfUnchanged({ proofs, env }: RootCommands, aimed: Aimed<FaultContext>): string {
  if (proofs) {
    const [prove, proveUndone] = [proofs.prove, proofs.proveUndone].map(proof => proofScript(proof, env, aimed))
    // From 124 on, an exit code is no answer.
    return `${prove}\ncode=$?\nif [ $code -gt 0 ] && [ $code -lt 124 ] && ${proveUndone}; then exit 0; fi`
  }
  // Half of such a fault may keep Haywire from ever reaching the node.
  const mayLockOut = aimed.fault.effect === 'cut-off' || aimed.fault.effect === 'cut-apart'
  return mayLockOut ? '' : `[ -e ${acceptedFile(aimed.context.lease)} ] || exit 0`
}

/** If Haywire was killed during `inject`, that command still runs and could cause the fault after the undo. */
function endInject(lease: string): string {
  const file = injectingFile(lease)
  return `if [ -s ${file} ]; then kill -s KILL -- "-$(cat ${file})" 2>/dev/null; rm -f ${file}; fi`
}
