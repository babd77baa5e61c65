// Asks or acts through a source of any kind. A source is the user's own text: Haywire's scripts go through `runFor`.
import { AccessError, type Access } from './access.ts'
import { actionLimitMs, nodeOf, runFor } from './own-commands.ts'
import { note } from './scenario/steps/notes.ts'
import type { SourceOptions, SourceResult } from './source-result.ts'
import type { PageStep, Source, SourceLike } from './target/keys/source.ts'
import { hasConsole, hasRootShell, hasShell, type Target, type TargetNode } from './target/target.ts'
import { isSecretLabel } from './text/secret-labels.ts'
import { withoutSecrets } from './text/secrets-in-text.ts'
import { milliseconds } from './time/duration.ts'
import { isExact } from './values/exact-read.ts'
import { sayExpected } from './values/expectation.ts'

export type { SourceOptions, SourceResult }

type Options = SourceOptions & { access: Access }

/** Reads it once, and notes no evidence. Rejects only if Haywire's own access fails, or if it is aborted. */
export async function readSource(source: SourceLike, { access, ...options }: Options): Promise<SourceResult> {
  if (!access.readSource) throw new AccessError('missing', `\`${options.called}\` cannot be read through this access`)
  return access.readSource(longForm(source), options)
}

/** Runs it once as an action, and returns the end of its output. Rejects unless it has succeeded. */
export async function runSource(source: SourceLike, options: Options): Promise<string> {
  const { access, called, node, primary, variables, signal, lease, limitMs = actionLimitMs } = options
  const name = typeof node === 'string' ? node : node?.name
  if (name !== undefined && !primary && !variables && !options.runsOn && isPlainCommand(source, access.target, name))
    return runFor(name, called, longForm(source).command ?? '', { access, signal, limitMs, lease })
  const isHeal = ['start', 'afterBoot', 'undo'].includes(called)
  const { problem, shown, value, output } = await readSource(source, { ...options, limitMs, isAction: true, isHeal })
  const where = name === undefined ? '' : ` on ${options.runsOn ?? name}`
  note(called + where, { title: called + where, text: () => shown, ...(output.picture && { picture: output.picture }) })
  if (problem === undefined) return value.slice(-keptCharacters)
  const said = `\`${called}\`${where} ${problem}`
  if (output.connection === 'refused') throw new AccessError('unreachable', said)
  throw output.timedOut ? new AccessError('timeout', said) : new Error(said)
}

const keptCharacters = 500

export function longForm(source: SourceLike): Source {
  return typeof source === 'string' ? { command: source } : source
}

/** In ms. */
export function timeoutOf(source: SourceLike | undefined): number | undefined {
  return typeof source === 'object' && source.timeout !== undefined ? milliseconds(source.timeout) : undefined
}

/** Whether its `command` goes to a Unix shell on this node. */
export function goesToShell(source: Source, target: Target, node: TargetNode): boolean {
  if (source.command === undefined) return false
  const isProduct = !('onNodes' in target)
  if (isProduct) return source.in === 'shell' && hasRootShell(node)
  return hasShell(node) && !(source.in === 'console' && hasConsole(node))
}

/** Whether its `command` is typed into the console of a generic cluster's machine, which has no exit codes. */
export function goesToConsole(source: Source, target: Target, node: TargetNode): boolean {
  return source.command !== undefined && 'onNodes' in target && hasConsole(node) && !goesToShell(source, target, node)
}

/** Throws if the console's encoding lacks a character of the action. Call it before a change that the action undoes. */
export function requireTypable(called: string, action: SourceLike | undefined, name: string, access: Access): void {
  const why = action && access.whyUntypable?.(called, longForm(action), name)
  if (why) throw new Error(why)
}

/** Whether its output must have a certain text or value. `absent` is not enough: an error message satisfies it. */
export function expectsText(source: Source & { primary?: string }): boolean {
  const { expect, extract, primary, only, number } = source
  return (expect ?? extract ?? primary ?? only ?? number) !== undefined || isExact(source)
}

/** Whether it is nothing but a command for this node's Unix shell, so that its exit code is its answer. */
export function isPlainCommand(source: SourceLike, target: Target, node: string): boolean {
  const [long, known] = [longForm(source), nodeOf(target, node)]
  return known !== undefined && Object.keys(long).length === 1 && goesToShell(long, target, known)
}

/** What a person would do in its place, without secrets. */
export function saySource(source: SourceLike): string {
  const { command, answers = {}, clientCommand, url, method, body, page, steps = [], module } = longForm(source)
  const parts = [
    command,
    ...Object.entries(answers).map(([question, answer]) => `at "${question}" type ${sayTyped(answer, question)}`),
    clientCommand && `on the test host: ${clientCommand}`,
    url && `${method ?? (body === undefined ? 'GET' : 'POST')} ${url}`,
    body && `with ${sayTyped(body)}`,
    page && `open ${page}`,
    ...steps.map(sayStep),
    module && `run ${module}`,
  ]
  return parts.flatMap(part => (part ? withoutSecrets(part) : [])).join(', ')
}

/** For `--plan`: where it runs, what it does, and what it must show. `named` stands for several nodes. */
export function describeSource(source: SourceLike, node: string | undefined, target: Target, named = node): string {
  const long = longForm(source)
  const { command, expect = [], absent = [], extract, number = [], timeout } = long
  const known = node === undefined ? target.nodes[0] : nodeOf(target, node)
  const isShell = known !== undefined && goesToShell(long, target, known)
  const how = isShell && hasRootShell(known) ? 'as root on' : isShell || known?.unwrapped ? 'on' : 'in the console of'
  const where = command === undefined ? named && `for ${named}` : `${how} ${named ?? 'each node'}`
  const conditions = [
    ...expect.map(words => `shows "${words}"`),
    ...absent.map(words => `not "${words}"`),
    ...(isExact(long) ? [sayExpected(long)] : [...(extract === undefined ? [] : [`extract ${extract}`]), ...number]),
    ...(timeout === undefined ? [] : [`timeout ${timeout}`]),
  ].join(', ')
  return `${where ? `${where}: ` : ''}${saySource(long)}${conditions && ` (${conditions})`}`
}

function sayStep(step: PageStep): string {
  if ('fill' in step) return `fill "${step.fill}" with ${sayTyped(step.with, step.fill)}`
  const beside = 'beside' in step && step.beside ? ` beside "${step.beside}"` : ''
  if ('tick' in step) return `tick "${step.tick}"${beside}`
  if ('untick' in step) return `untick "${step.untick}"${beside}`
  if ('waitFor' in step) return `wait for "${step.waitFor}"`
  return `click "${step.click}"${beside}${step.confirm ? ' and confirm' : ''}`
}

function sayTyped(text: string | { secret: string }, label = ''): string {
  if (typeof text !== 'string') return `the value of ${text.secret}`
  return isSecretLabel(label) ? '…' : `"${text}"`
}

/** What the target's `versionCommand` gives. On a product, a plain command goes to the root shell if there is one. */
export function versionOn(node: string, source: SourceLike, options: Omit<Options, 'called'>): Promise<string> {
  const called = 'versionCommand'
  return typeof source === 'string' && nodeOf(options.access.target, node)?.root
    ? runFor(node, called, source, options)
    : runSource(source, { ...options, node, called })
}
