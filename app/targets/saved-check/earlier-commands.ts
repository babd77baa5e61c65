// Converts the commands in a check of release 1.1.0, which wrapped a user's script differently, to those of today.
import { quote } from '../../../harness/access.ts'
import { bounded } from '../../../harness/bounded-command.ts'
import { longestTimeoutMs } from '../../../harness/faults/custom.ts'
import { actionLimitMs } from '../../../harness/own-commands.ts'
import { withActionTimeout } from '../../../harness/running-actions.ts'
import { inBashOrSh } from '../../../harness/text/strict-script.ts'
import { watchingPipes } from '../../../harness/text/watched-pipes.ts'

interface Asked {
  during?: string | undefined
  at: string
  ask: string
}

type Parts = Partial<Record<'script' | 'seconds' | 'inSh' | 'inBash', string>>

/** Adds each answer again under the questions that today's Haywire asks in its place. */
export function withCurrentCommands<Exchange extends Asked>(exchanges: Exchange[]): Exchange[] {
  const saved = new Set(exchanges.map(({ at, ask }) => `${at}\n${ask}`))
  return exchanges.flatMap(exchange => [
    exchange,
    ...[...new Set(currentAsks(exchange))]
      .filter(ask => !saved.has(`${exchange.at}\n${ask}`))
      .map(ask => ({ ...exchange, ask })),
  ])
}

const quoted = String.raw`'[^']*'(?:\\''[^']*')*`
const earlier = {
  reading: new RegExp(
    String.raw`\(set -- sh -c (?<script>${quoted})\ncommand -v timeout .*\n\S+ -v setsid\) timeout (?<seconds>\d+) ` +
      String.raw`(?:.*\n){5}exit \$code\) </dev/null`,
  ),
  action: new RegExp(
    String.raw`began=\S+ \S+\n\{ session=.{1,200}? echo timeout (?<seconds>\d+)\) sh -c (?<script>${quoted})` +
      String.raw`(?:.*\n){3}\(exit \$code\)`,
  ),
  plainAction: new RegExp(String.raw`(?<=said=\$\(mktemp -d\); \{ )sh -c (?<script>${quoted})`),
  withAnswers: new RegExp(String.raw`(?<=^env .{1,4000} sh -c )(?<script>${quoted})`),
  pipefail: new RegExp(
    String.raw`^command -v bash >/dev/null \|\| exec sh -c (?<inSh>${quoted})\nbash .*? -c (?<inBash>${quoted}) .*$`,
  ),
}

function currentAsks({ during = '', at, ask: saved }: Asked): string[] {
  const ask = saved.replace('cat "$said/errors" >>"$said/out"', () => 'tail -c 500 "$said/errors" >&2')
  const rewrapped = (pattern: RegExp, wrap: (script: string, seconds: number) => string): string[] => {
    const { script, seconds }: Parts = pattern.exec(ask)?.groups ?? {}
    if (script === undefined) return []
    return currentScripts(unquote(script)).map(current => ask.replace(pattern, () => wrap(current, Number(seconds))))
  }
  if (at === 'the test host') {
    const [variables = ''] = /^(?:HAYWIRE_\w+=.*\n)*/.exec(ask) ?? []
    return currentScripts(ask.slice(variables.length)).map(script => variables + script)
  }
  const plainLimitS = (during.startsWith('inSync.') ? longestTimeoutMs : actionLimitMs) / 1000
  return [
    ask,
    ...rewrapped(earlier.reading, bounded),
    ...rewrapped(earlier.action, withActionTimeout),
    ...rewrapped(earlier.plainAction, script => withActionTimeout(script, plainLimitS)),
    ...rewrapped(earlier.withAnswers, quote),
  ]
}

/** The question does not show whether its source is one whose pipes are watched. */
function currentScripts(script: string): string[] {
  const { inBash, inSh }: Parts = earlier.pipefail.exec(script)?.groups ?? {}
  return inBash && inSh ? [inBashOrSh(unquote(inBash), unquote(inSh))] : [script, watchingPipes(script)]
}

function unquote(word: string): string {
  return word.slice(1, -1).replaceAll(String.raw`'\''`, "'")
}
