// Runs the command of a source, on a node or on this host, and returns what it printed.
import { AccessError, quote, type Access } from '../access.ts'
import { bounded, boundedExtraMs } from '../bounded-command.ts'
import { runHere } from '../host/commands.ts'
import { clientVariables, forTestHost, userShellOn } from '../own-commands.ts'
import type { Source, SourceTarget } from './keys.ts'
import { mostCharacters, readLimitS, tooMuch, type Output } from './output.ts'
import { variablesAt, type Place } from './placeholders.ts'
import { failedLineIn } from '../text/failed-line.ts'
import { timedOut } from '../text/no-answer.ts'
import {
  endsInFilter,
  endsInQuestion,
  failingWithPipelines,
  stoppingAtFailure,
  countingNone,
  type Strictness,
} from '../text/strict-script.ts'
import { failedBeforePipe, refusalOf, watchingPipes } from '../text/watched-pipes.ts'
import { asAction, withActionTimeout } from '../running-actions.ts'
import { expectsText } from '../source.ts'
import type { Purpose } from '../source-result.ts'
import { hasComparison } from '../values/exact-read.ts'
import { outputMark } from '../tape.ts'

export interface ReadLimits extends Pick<Purpose, 'isAction' | 'lease' | 'isHeal' | 'hasProof'> {
  signal: AbortSignal
  limitS: number
}

export async function readOnNode(
  { command = '', exitCode, expect }: Source,
  place: Place,
  access: Access,
  { signal, limitS, isAction, lease }: ReadLimits,
): Promise<Output> {
  const mark = outputMark()
  const variables = Object.entries(variablesAt(place)).map(([name, value]) => `${name}=${quote(value)}`)
  const run = isAction ? `${asAction(withActionTimeout(command, limitS), lease)} </dev/null` : bounded(command, limitS)
  // Pipes, because the disk may be full. stdout and stderr stay apart, and each is limited.
  const reading = `{ { ${run} 3>&-; echo "${mark} $?"; } 2>&1 >&3 | tail -c 4096 >&2; } 3>&1 |
  head -c ${mostCharacters + mark.length + 5}`
  // Files, because a process that it leaves behind would keep a pipe open.
  const acting = `said=$(mktemp -d) || { echo "${mark} 125"; exit; }; ${run} >"$said/out" 2>"$said/errors"; code=$?
tail -c ${mostCharacters} "$said/out"; tail -c 4096 "$said/errors" >&2; rm -r "$said"; echo "${mark} $code"`
  const script = `export ${variables.join(' ')}\n${isAction ? acting : reading}`
  const name = place.node?.name ?? ''
  const dueMs = performance.now() + limitS * 1000
  const { stdout, stderr } = await userShellOn(access, name)
    .run(script, { signal, timeoutMs: limitS * 1000 + boundedExtraMs })
    .catch((error: unknown) => {
      // Its message would quote this script, and the longer timeout.
      const isTimeout = error instanceof AccessError && error.kind === 'timeout'
      if (!isAction || !isTimeout || performance.now() < dueMs) throw error
      throw new AccessError('timeout', `${name}: the command did not finish within ${limitS} s, and may still run`, {
        cause: error,
      })
    })
  const [text = '', code] = stdout.split(new RegExp(`${mark} (\\d+)\\r?\\n`))
  if (code === undefined) return { text: '', failure: tooMuch, unanswered: true }
  return withFailedLine({ text, errors: stderr, ...failureOf(Number(code), exitCode, limitS) }, expect)
}

/** The source with a shell script that stops at its first failed line, and hides no failure that would go unnoticed. */
export function withStrictScript<Read extends Source>(source: Read, { isAction, isValue }: Purpose): Read {
  if (source.exitCode === 'any') return source
  // `cat missing | wc -l` prints the same on every node, and a good number.
  const needsAll = isValue || hasComparison(source)
  const isUnnoticed = !expectsText(source) && !endsInTest(source) && (!isAction || endsInFilter(scriptOf(source)))
  const refusal = isAction || source.exitCode !== undefined ? undefined : refusalOf(scriptOf(source))
  if (refusal !== undefined) return withScript(source, () => refusal)
  if ((needsAll || isUnnoticed) && source.exitCode === undefined)
    return withPipefail(hasComparison(source) ? withScript(source, countingNone) : source)
  const stopping = withScript(source, script => stoppingAtFailure(script, strictnessOf(source)))
  return isAction || source.exitCode !== undefined ? stopping : withScript(stopping, watchingPipes)
}

export function withPipefail<Read extends Source>(source: Read): Read {
  return source.exitCode === undefined
    ? withScript(source, script => failingWithPipelines(script, strictnessOf(source)))
    : source
}

/** A command with `answers` has a terminal, and so no standard error of its own. */
function strictnessOf({ answers, clientCommand }: Source): Strictness {
  return { namesLine: clientCommand !== undefined || !answers }
}

function withFailedLine(output: Output, expect: Source['expect']): Output {
  const { errors = '', failure } = output
  const { rest, where } = failedLineIn(errors)
  // If the script lacks its expected text anyway, as on a stopped service, the answer is no.
  if (expect && failure === 'exited 125' && rest.includes(failedBeforePipe))
    return {
      text: output.text,
      errors: rest,
      otherReadings: [{ text: '', doubt: 'a command that failed before a pipe' }],
    }
  return { ...output, errors: rest, ...(failure !== undefined && { failure: failure + where }) }
}

export function endsInTest(source: Source): boolean {
  return endsInQuestion(scriptOf(source))
}

function withScript<Read extends Source>(source: Read, rewritten: (script: string) => string): Read {
  return { ...source, [source.command === undefined ? 'clientCommand' : 'command']: rewritten(scriptOf(source)) }
}

function scriptOf({ command, clientCommand }: Source): string {
  return command ?? clientCommand ?? ''
}

export async function readOnThisHost(
  { clientCommand = '', exitCode, expect }: Source,
  place: Place,
  target: SourceTarget,
  { signal, limitS, isAction }: ReadLimits,
): Promise<Output> {
  const { code, stdout, printed, cutShort } = await runHere(clientCommand, {
    env: forTestHost(
      { ...clientVariables(target), ...(target.workload && { HAYWIRE_WORKLOAD: '1' }), ...variablesAt(place) },
      target,
    ),
    folder: folderOf(target),
    isClient: true,
    isAction,
    limitMs: limitS * 1000,
    characters: mostCharacters,
    signal,
  })
  const errors = printed.slice(stdout.trim().length)
  if (code === null)
    return {
      text: stdout,
      errors,
      failure: `was killed (${cutShort ?? 'by a signal'})`,
      timedOut: cutShort === 'timeout',
      unanswered: true,
    }
  return withFailedLine({ text: stdout, errors, ...failureOf(code, exitCode, limitS) }, expect)
}

/** Where commands on this host run. A product's target has no such key. */
export function folderOf({ onThisHost }: Partial<SourceTarget>): string {
  return onThisHost?.folder ?? process.cwd()
}

export function failureOf(
  code: number,
  expected: Source['exitCode'] = 0,
  limitS = readLimitS,
): Pick<Output, 'failure' | 'timedOut' | 'unanswered'> {
  if (code === timedOut) return { failure: `timed out after ${limitS} s`, timedOut: true }
  if (code > timedOut) return { failure: `exited ${code}`, unanswered: true }
  return code === expected || expected === 'any' ? {} : { failure: `exited ${code}` }
}
