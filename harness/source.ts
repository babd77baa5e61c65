// Asks or acts through a source of any kind. A source is the user's own text: Haywire's scripts go through `runFor`.
import { AccessError, type Access } from './access.ts'
import { actionLimitMs, nodeOf, runFor } from './own-commands.ts'
import { note } from './scenario/steps/notes.ts'
import type { SourceOptions, SourceResult } from './source-result.ts'
import type { PageStep, Source, SourceLike } from './target/keys/source.ts'
import { hasConsole, hasRootShell, hasShell, type Target, type TargetNode } from './target/target.ts'
import { withoutSecrets } from './text/secrets-in-text.ts'
import { milliseconds } from './time/duration.ts'

export type { SourceOptions, SourceResult }

type Options = SourceOptions & { access: Access }

/** Reads it once, and notes no evidence. Rejects only if Haywire's own access fails, or if it is aborted. */
export async function readSource(source: SourceLike, { access, ...options }: Options): Promise<SourceResult> {
  if (!access.readSource) throw new AccessError('missing', `\`${options.called}\` cannot be read through this access`)
  return access.readSource(longForm(source), options)
}

/** Runs it once as an action, and returns the end of its output. Rejects unless it has succeeded. */
export async function runSource(source: SourceLike, options: Options): Promise<string> {
  const { access, called, node, primary, variables, signal, limitMs = actionLimitMs } = options
  const name = typeof node === 'string' ? node : node?.name
  if (name !== undefined && !primary && !variables && isPlainCommand(source, access.target, name))
    return runFor(name, called, longForm(source).command ?? '', { access, signal, limitMs })
  const { problem, shown, value, output } = await readSource(source, { ...options, limitMs, isAction: true })
  const where = name === undefined ? '' : ` on ${name}`
  note(called + where, { title: called + where, text: () => shown, ...(output.picture && { picture: output.picture }) })
  if (problem === undefined) return value.slice(-keptCharacters)
  const said = `\`${called}\`${where} ${problem}`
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
export function goesToShell(source: Source, { system }: Pick<Target, 'system'>, node: TargetNode): boolean {
  if (source.command === undefined) return false
  if (system !== 'described') return source.in === 'shell' && hasRootShell(node)
  return hasShell(node) && !(source.in === 'console' && hasConsole(node))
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
    ...Object.entries(answers).map(([question, answer]) => `at "${question}" type ${sayTyped(answer)}`),
    clientCommand && `on the Haywire host: ${clientCommand}`,
    url && `${method ?? (body === undefined ? 'GET' : 'POST')} ${url}`,
    body && `with ${sayTyped(body)}`,
    page && `open ${page}`,
    ...steps.map(sayStep),
    module && `run ${module}`,
  ]
  return parts.flatMap(part => (part ? withoutSecrets(part) : [])).join(', ')
}

function sayStep(step: PageStep): string {
  if ('fill' in step) return `fill "${step.fill}" with ${sayTyped(step.with)}`
  if ('tick' in step) return `tick "${step.tick}"`
  if ('untick' in step) return `untick "${step.untick}"`
  if ('waitFor' in step) return `wait for "${step.waitFor}"`
  return `click "${step.click}"${step.beside ? ` beside "${step.beside}"` : ''}${step.confirm ? ' and confirm' : ''}`
}

function sayTyped(text: string | { secret: string }): string {
  return typeof text === 'string' ? `"${text}"` : `the value of ${text.secret}`
}
