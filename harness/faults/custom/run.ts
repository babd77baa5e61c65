// Runs one part of a user's fault: an action once, or a proof that answers yes, no or nothing.
import { quote } from '../../access.ts'
import { bounded } from '../../bounded-command.ts'
import type { Proof } from '../../fault.ts'
import { introduction, nodeOf, userEnvOn } from '../../own-commands.ts'
import { asAction, withActionTimeout } from '../../running-actions.ts'
import { goesToShell, longForm, readSource, runSource, expectsText } from '../../source.ts'
import { whyFailed } from '../../text/gist.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'
import { eventually, type PollResult, NotObserved } from '../../time/eventually.ts'
import {
  machineFor,
  nothing,
  taskOf,
  variablesFor,
  type Aimed,
  type CustomFault,
  type FaultSource,
  type Field,
} from './parameters.ts'
import { answerOfExit } from '../../text/no-answer.ts'
import { ableToFail, endsInFilter } from '../../text/strict-script.ts'
import { refusalOf, watchingPipes } from '../../text/watched-pipes.ts'
import { baselineOf, differenceFrom } from '../baseline.ts'
import { whyBlind, whyNotOwn, type Reading } from '../own-change.ts'
import { isFamiliar } from './familiar.ts'
import { sayMs } from '../../time/duration.ts'
import { isExact } from '../../values/exact-read.ts'

export type ProofField = 'prove' | 'proveUndone'

/** The command in a shell of its own, which stops at the first error. */
export function inShell(command: string, env: CustomFault['env'] = {}): string {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quote(value)} `)
  return `${variables.join('')}sh -ec ${quote(command.trim())}`
}

/** A command that succeeds if this one fails. Journals store it in this form. */
export function negationOf(command: string): string {
  return `! ${inShell(command)}`
}

/** The command that `negationOf` was given. Undefined for any other script. */
function negatedIn(script: string): string | undefined {
  return /^! sh -ec '((?:[^']|'\\'')*)'$/.exec(script)?.[1]?.replaceAll(String.raw`'\''`, "'")
}

/** The fault's variables, with the address that its victim has now: the fault may have replaced a pod. */
export function currentEnv({ fault: { env }, context }: Aimed): CustomFault['env'] {
  const victim = nodeOf(context.access.target, env?.HAYWIRE_NODE ?? '')
  return victim?.pod ? { ...env, ...introduction(victim) } : env
}

/** Rejects unless it succeeds. */
export async function act(field: 'inject' | 'undo', aimed: Aimed): Promise<void> {
  const step = aimed.fault.commands[field]
  if (typeof step === 'string') {
    const script = withActionTimeout(inShell(step, currentEnv(aimed)), limitSOf(aimed))
    await succeed(field, asAction(script, aimed.context.lease), aimed)
  } else if (step) await runSource(...asSource(field, step, aimed))
}

/** Its value is null if the source gave no evidence either way. */
export async function observe(field: ProofField, aimed: Aimed): Promise<PollResult<boolean | null>> {
  const step = aimed.fault.commands[field]
  if (step === undefined) return { value: null, satisfied: false, observed: `it has no \`${field}\`` }
  if (typeof step === 'string') return observeAsRoot(field, step, aimed)
  const isAbsence = field === 'proveUndone' && step.negated
  const [source, options] = asSource(isAbsence ? 'prove' : field, step, aimed)
  const { answer, problem, shown, output, exact } = await readSource(source, {
    ...options,
    isRole: step.negated && !isAbsence,
  })
  // A source that fails does not show the fault's text either, but that is no sign that the fault is gone.
  const isBlind =
    isAbsence && output.failure !== undefined && (step.expect ?? step.absent ?? output.connection ?? isExact(step))
  const isStrange = isAbsence && answer === false && !isFamiliar(shown, step, aimed.fault.usualAnswer)
  const value = answer === null || isBlind || isStrange ? null : answer !== (step.negated ?? false)
  const advice = isStrange ? ', which is unlike its answer before the fault (if it is healthy, add `proveUndone`)' : ''
  const said = (problem ?? exact?.said ?? `succeeded${shown.trim() && `: ${shown.trim().slice(-500)}`}`) + advice
  const where = step.command === undefined ? '' : ` on ${options.runsOn}`
  return { value, satisfied: value === true, observed: `\`${options.called}\`${where} ${said}` }
}

/** Without `proveUndone`, the fault is gone when `prove` says no, and only a familiar answer may say that. */
export async function withUsualAnswer(aimed: Aimed): Promise<CustomFault> {
  const { fault } = aimed
  const step = fault.commands.proveUndone
  if (typeof step !== 'object' || !step.negated || !(step.expect ?? isExact(step))) return fault
  const no = await readSource(...asSource('prove', step, aimed))
  return {
    ...fault,
    ...(step.expect && (no.output.lacksExitCode || step.page) && { usualAnswer: no.shown }),
    ...(isExact(step) && { baseline: baselineOf(step, no) }),
  }
}

/** Why `undo` could delete something that is already there, if no `proveUndone` says what must be there. */
export async function whyUndoIsUnsafe(aimed: Aimed): Promise<string | undefined> {
  const { fault, node, context } = aimed
  const { prove, undo, proveUndone: step } = fault.commands
  const isImplied = typeof step === 'object' ? step.negated : negatedIn(step ?? '') !== undefined
  if (!isImplied || undo === undefined || undo === nothing || taskOf(undo) !== undefined) return undefined
  const no = typeof step === 'object' ? await readSource(...asSource('prove', step, aimed)) : undefined
  const proof = longForm(prove)
  const blind = whyBlind(proof, longForm(undo), no)
  if (blind) return `\`prove\` ${blind}. Add \`proveUndone\`, which succeeds only in the state that \`undo\` leaves`
  const why = no && whyNotOwn(proof, no, variablesFor(fault, node, context.access.target))
  return why && `\`prove\` ${why}`
}

/** Whether the proofs show a fault, or a part of one. Never rejects. */
export async function readingOf(aimed: Aimed): Promise<Reading> {
  const { commands, baseline } = aimed.fault
  try {
    const [shown, gone] = [(await observe('prove', aimed)).value, (await observe('proveUndone', aimed)).value]
    if (shown === true || gone === false) return 'changed'
    if (shown === null || gone === null) return 'unreadable'
    if (!baseline || typeof commands.prove === 'string') return 'as before'
    const no = await readSource(...asSource('prove', commands.prove, aimed))
    if (no.answer === null) return 'unreadable'
    return differenceFrom(baseline, commands.prove, no) === undefined ? 'as before' : 'changed'
  } catch {
    return 'unreadable'
  }
}

/** A negation is applied here, because the shell's `!` would turn "not installed" and "killed" into a proof. */
async function observeAsRoot(field: ProofField, step: string, aimed: Aimed): Promise<PollResult<boolean | null>> {
  const negated = negatedIn(step)
  const called = negated === undefined ? field : field === 'prove' ? 'isPrimary' : 'prove'
  const { answer, observed } = await runAsRoot(called, proofScript(negated ?? step, currentEnv(aimed), aimed), aimed)
  const value = answer === null ? null : answer === (negated === undefined)
  return { value, satisfied: value === true, observed }
}

export function proofScript(command: string, env: CustomFault['env'], aimed: Aimed): string {
  return bounded(inShell(ableToFail(command), env), limitSOf(aimed))
}

export async function untilItHolds(field: ProofField, aimed: Aimed, withinMs = aimed.fault.timeoutMs): Promise<Proof> {
  const look = (signal: AbortSignal): ReturnType<typeof observe> => observe(field, until(signal, aimed))
  const options = { within: `${withinMs}ms`, every: '250ms', signal: aimed.context.signal } as const
  try {
    return { proven: true, evidence: (await eventually(field, look, options)).observed }
  } catch (error) {
    if (!(error instanceof NotObserved)) throw error
    return { proven: false, why: `after ${sayMs(withinMs)}, ${error.observations.at(-1)?.observed}` }
  }
}

export function until(signal: AbortSignal, aimed: Aimed): Aimed {
  return { ...aimed, context: { ...aimed.context, signal } }
}

export async function succeed(field: string, script: string, on: Aimed): Promise<string> {
  const { value, satisfied, observed } = await runAsRoot(field, script, on)
  if (!satisfied) throw new Error(`${observed} (defined in ${on.fault.module})`)
  return value
}

export async function runAsRoot(
  field: string,
  script: string,
  { fault, node, context }: Aimed,
): Promise<PollResult<string> & { answer: boolean | null }> {
  const { access, signal } = context
  const { code, stdout, stderr } = await access
    .root(node)
    .run(script, { signal, timeoutMs: fault.timeoutMs, userEnv: userEnvOn(access.target, node) })
  const printed = whyFailed(withoutSecrets(stdout), withoutSecrets(stderr))
  const ended = code === null ? 'was killed' : `exited ${code}`
  return {
    value: stdout,
    answer: answerOfExit({ code, stdout, stderr }),
    satisfied: code === 0,
    observed: `\`${field}\` ${ended} on ${node}${printed && `: ${printed}`}`,
  }
}

function limitSOf({ fault }: Aimed): number {
  return Math.ceil(fault.timeoutMs / 1000)
}

function asSource(called: Field, step: FaultSource, { fault, node, context }: Aimed): Parameters<typeof readSource> {
  const { access, signal, lease } = context
  const { on: _on, negated: _negated, ...source } = step
  const runsOn = machineFor(step, fault, node)
  const machine = nodeOf(access.target, runsOn)
  const isInShell = machine && !source.answers && goesToShell(source, access.target, machine)
  return [
    isInShell ? { ...source, command: inShell(scriptOf(called, source)) } : source,
    {
      access,
      signal,
      lease,
      called,
      node,
      runsOn,
      variables: currentEnv({ fault, node, context }),
      limitMs: fault.timeoutMs,
    },
  ]
}

/** `inShell` quotes the script, so the reader of sources does not see its pipes. */
function scriptOf(field: Field, source: Omit<FaultSource, 'on' | 'negated'>): string {
  const { command = '', exitCode } = source
  const isWatched = field !== 'inject' && field !== 'undo' && exitCode === undefined
  // A refusal must never take the place of an undo.
  if (!isWatched && refusalOf(command) !== undefined) return command
  if (!expectsText(source) && (isWatched || endsInFilter(command))) return ableToFail(command)
  return isWatched ? watchingPipes(command) : command
}
