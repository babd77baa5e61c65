// Runs a fault that a user defined as four shell commands.
//
// The commands are the fault's parameters, so they are in the journal. The guardian, `haywire heal` and other machines
// of a fleet therefore heal it without loading the user's module, which may have changed or may not exist there.
import { quote } from '../access.ts'
import type { FaultContext, FaultKind, Proof } from '../fault.ts'
import type { Effect } from '../history/history.ts'
import { eventually, type PollResult } from '../time/eventually.ts'
import { applyWithRollback, disarm, disarmByHand, onlyIfArmed, whetherArmed } from './armed-undo.ts'
import { proofOf } from './on-node.ts'
import { environmentFile, savedEnvironment } from './saved-environment.ts'
import { nodeEnvOf } from '../own-commands.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'

/** Each command runs as root on the node, in `sh -e`. */
export interface FaultCommands {
  /** Causes the fault. */
  inject: string
  /** Exits 0 only while the fault is in effect. */
  prove: string
  /** Removes the fault. It must also succeed if `inject` stopped halfway. */
  undo: string
  /** Exits 0 only if the node is as it was before the fault. */
  proveUndone: string
}

/** What a fault does to its node. The built-in checks use it to decide what the node still has to do. */
export type FaultEffect = 'degraded' | 'stopped' | 'partitioned' | 'isolated' | 'none'

export const faultEffects: Record<FaultEffect, Effect> = {
  degraded: 'hurt',
  stopped: 'stopped',
  partitioned: 'cut-apart',
  isolated: 'cut-off',
  none: 'unharmed',
}

/** Two commands and a proof have to fit into the shortest `faultLimitMs`. */
export const longestTimeoutMs = 60_000

/** The form of the name of a user's fault or check. */
export const customName = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/

export interface CustomFault {
  /** without `proveUndone`, every heal runs `undo`, and its exit code is the proof */
  commands: Omit<FaultCommands, 'proveUndone'> & Partial<FaultCommands>
  /** environment variables for the commands */
  env?: Record<string, string>
  effect: Effect
  /** how long each command may take, and how long a proof is repeated */
  timeoutMs: number
  /** the cluster may repair it before Haywire does */
  mayEndByItself: boolean
  /** the file that defined it, for people; it is never loaded from here */
  module: string
}

export const customKind: FaultKind<CustomFault> = {
  name: 'custom',
  what: 'A fault of your own: shell commands from defineFault, or from `faults` in the target file.',
  effect: ({ effect }) => effect,
  needs: ['root-shell'],

  async prepare(fault, node, context) {
    const why = await whyNotReady(fault, node, context)
    if (why !== undefined) throw new Error(why)
    return fault
  },

  async inject(fault, node, context) {
    const environment = await savedEnvironment(node, context)
    await applyWithRollback(
      node,
      {
        apply: `${environment}\n${injectScript(fault, context.lease)}`,
        undo: `${environment}\n${undoScript(fault, context.lease)}`,
        describeUndo: 'the node runs the undo command',
        applyMs: fault.timeoutMs,
      },
      context,
    )
  },

  prove: (fault, node, context) => untilItSucceeds('prove', { fault, node, context }),

  async inForce(fault, node, context) {
    if (fault.mayEndByItself) return { proven: true, evidence: 'the fault may end by itself' }
    const { satisfied, observed } = await observe('prove', { fault, node, context })
    return satisfied ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  async heal(fault, node, context) {
    const on = { fault, node, context }
    // Not armed: the fault never began, the node or a person undid it, or the node rebooted and may still have it.
    const provable = fault.commands.proveUndone !== undefined
    if (provable && !(await isArmed(on)) && (await observe('proveUndone', on)).satisfied)
      await succeed('undo', `rm -f ${environmentFile(context.lease)}`, on)
    else await succeed('undo', `${undoScript(fault, context.lease)} || exit\n${disarm(context.lease)}`, on)
  },

  async proveHealed(fault, node, context) {
    const on = { fault, node, context }
    if (await isArmed(on)) return { proven: false, why: `the undo on ${node} is still armed` }
    if (fault.commands.proveUndone === undefined) return { proven: true, evidence: `\`undo\` exited 0 on ${node}` }
    return untilItSucceeds('proveUndone', on)
  },

  by: ({ commands }, node) => `as root on ${node}: ${commands.inject.trim()}`,

  undo: ({ commands, env }, node, lease) =>
    `as root on ${node}: ${forPeople(commands.undo, env)}; ${disarmByHand(lease)}`,
}

/** Why the fault could not be injected and proven on this node, if so. It changes nothing. */
export async function whyNotReady(
  fault: CustomFault,
  node: string,
  context: OnNode['context'],
): Promise<string | undefined> {
  const on = { fault, node, context }
  for (const [field, command] of Object.entries(fault.commands)) {
    const { satisfied, observed } = await run(field, `printf '%s\\n' ${quote(command)} | sh -n`, on)
    if (!satisfied) return `${observed} (defined in ${fault.module})`
  }
  if ((await observe('prove', on)).satisfied)
    return `\`prove\` already exits 0 on ${node}, so it cannot show that the fault took effect`
  if (fault.commands.proveUndone === undefined) return undefined
  const { satisfied, observed } = await observe('proveUndone', on)
  return satisfied ? undefined : `${observed}. It must exit 0 before the fault, or it cannot prove the undo`
}

/** The command in a shell of its own, which stops at the first error. */
export function inShell(command: string, env: CustomFault['env'] = {}): string {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quote(value)} `)
  return `${variables.join('')}sh -ec ${quote(command.trim())}`
}

interface OnNode<Context = Pick<FaultContext, 'access' | 'signal'>> {
  fault: CustomFault
  node: string
  context: Context
}

type ProofField = 'prove' | 'proveUndone'

/** Holds the process group of an `inject` that is still running. */
const injectingFile = (lease: string): string => `/run/haywire-${lease}.injecting`

/** As the user wrote it, if it needs no variables and another command can follow it on the same line. */
const forPeople = (command: string, env: CustomFault['env']): string =>
  /[\n#]|[;&]\s*$|HAYWIRE_/.test(command) ? inShell(command, env) : command

function injectScript({ commands, env }: CustomFault, lease: string): string {
  const script = `echo $$ > ${injectingFile(lease)}
(${onlyIfArmed(lease)}) && ${inShell(commands.inject, env)}
code=$?
rm -f ${injectingFile(lease)}
[ $code = 0 ] || echo "\\\`inject\\\` exited $code" >&2
exit $code`
  return `setsid /bin/sh -c ${quote(script)} || exit`
}

/** If Haywire was killed during `inject`, that command still runs and could cause the fault after the undo. */
function undoScript({ commands, env }: CustomFault, lease: string): string {
  const file = injectingFile(lease)
  return `if [ -s ${file} ]; then kill -s KILL -- "-$(cat ${file})" 2>/dev/null; rm -f ${file}; fi
${inShell(commands.undo, env)}`
}

async function isArmed(on: OnNode<FaultContext>): Promise<boolean> {
  return (await succeed('undo', whetherArmed(on.context.lease), on)) !== ''
}

function untilItSucceeds(field: ProofField, on: OnNode): Promise<Proof> {
  return proofOf(
    eventually(`\`${field}\` exits 0`, signal => observe(field, { ...on, context: { ...on.context, signal } }), {
      within: `${on.fault.timeoutMs}ms`,
      every: '250ms',
      signal: on.context.signal,
    }),
  )
}

function observe(field: ProofField, on: OnNode): Promise<PollResult<string>> {
  return run(field, inShell(on.fault.commands[field] ?? '', on.fault.env), on)
}

async function succeed(field: string, script: string, on: OnNode): Promise<string> {
  const { value, satisfied, observed } = await run(field, script, on)
  if (!satisfied) throw new Error(`${observed} (defined in ${on.fault.module})`)
  return value
}

async function run(field: string, script: string, { fault, node, context }: OnNode): Promise<PollResult<string>> {
  const { access, signal } = context
  const { code, stdout, stderr } = await access
    .root(node)
    .run(script, { signal, timeoutMs: fault.timeoutMs, userEnv: nodeEnvOf(access.target) })
  const printed = withoutSecrets(stderr.trim() || stdout.trim()).slice(-500)
  const ended = code === null ? 'was killed' : `exited ${code}`
  return {
    value: stdout,
    satisfied: code === 0,
    observed: `\`${field}\` ${ended} on ${node}${printed && `: ${printed}`}`,
  }
}
