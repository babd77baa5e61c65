// Runs the command of a source, on a node or on this host, and returns what it printed.
import { randomUUID } from 'node:crypto'
import { quote, type Access } from '../../../access.ts'
import { runHere } from '../../../host/commands.ts'
import { userShellOn } from '../../../own-commands.ts'
import type { GenericTarget } from '../target.ts'
import type { Source } from './keys.ts'
import { mostCharacters, readLimitS, tooMuch, type Output } from './output.ts'
import { variablesAt, type Place } from './placeholders.ts'

interface ReadLimits {
  signal: AbortSignal
  limitS: number
}

export async function readOnNode(
  { command = '', exitCode }: Source,
  place: Place,
  access: Access,
  { signal, limitS }: ReadLimits,
): Promise<Output> {
  // Random, so that no output can be mistaken for it.
  const mark = randomUUID()
  const variables = Object.entries(variablesAt(place)).map(([name, value]) => `${name}=${quote(value)}`)
  // Pipes, because the disk may be full. stdout and stderr stay apart, and each is limited.
  const { stdout, stderr } = await userShellOn(access, place.node?.name ?? '').run(
    `export ${variables.join(' ')}
limit=$(command -v timeout >/dev/null && echo timeout ${limitS})
{ { $limit sh -c ${quote(command)} </dev/null 3>&-; echo "${mark} $?"; } 2>&1 >&3 | tail -c 4096 >&2; } 3>&1 |
  head -c ${mostCharacters + mark.length + 5}`,
    { signal, timeoutMs: (limitS + 2) * 1000 },
  )
  const [text = '', code] = stdout.split(new RegExp(`${mark} (\\d+)\\r?\\n`))
  if (code === undefined) return { text: '', failure: tooMuch }
  return { text, errors: stderr, ...failureOf(Number(code), exitCode, limitS) }
}

/**
 * Makes a pipeline fail if any part of it does, since `cat missing | wc -l` prints the same on every node.
 * That needs bash. Exit code 141 is SIGPIPE, which `head` causes.
 */
export function withPipefail<Read extends Source>(source: Read): Read {
  const key = source.command === undefined ? 'clientCommand' : 'command'
  const written = source[key]
  if (!written?.includes('|') || source.exitCode !== undefined) return source
  const command = quote(written)
  return {
    ...source,
    [key]: `command -v bash >/dev/null || exec sh -c ${command}
bash --posix -o pipefail -c ${command}; code=$?; [ $code = 141 ] || exit $code`,
  }
}

export async function readOnThisHost(
  { clientCommand = '', exitCode }: Source,
  place: Place,
  { onThisHost: { folder } }: GenericTarget,
  { signal, limitS }: ReadLimits,
): Promise<Output> {
  const { code, stdout, printed, cutShort } = await runHere(clientCommand, {
    env: variablesAt(place),
    folder,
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
    }
  return { text: stdout, errors, ...failureOf(code, exitCode, limitS) }
}

/** From this exit code on, `timeout` or the shell reports that the command was killed or could not run. */
const timedOut = 124

export function failureOf(
  code: number,
  expected: Source['exitCode'] = 0,
  limitS = readLimitS,
): Pick<Output, 'failure' | 'timedOut'> {
  if (code === timedOut) return { failure: `timed out after ${limitS} s`, timedOut: true }
  return code === expected || (expected === 'any' && code < timedOut) ? {} : { failure: `exited ${code}` }
}
