// Sends the command of a source as it is written: to a console, to Windows, or to a program that asks questions.
import { AccessError, quote, type Access, type CommandResult } from '../access.ts'
import { answersFrom } from '../access/console/answers.ts'
import { complaintIn, rejectionIn } from '../access/console/errors.ts'
import { doubtOfSilence } from '../access/console/output.ts'
import { goesToShell } from '../source.ts'
import type { TargetNode } from '../target/target.ts'
import { asArgument, asWords } from './encoding/console.ts'
import type { Source } from './keys.ts'
import type { Output } from './output.ts'
import { filledIn, variablesAt, type Place } from './placeholders.ts'
import type { ReadLimits } from './read-command.ts'
import { stoppingAtFailure } from '../text/strict-script.ts'
import { dependsOn } from './non-answers.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'
import { selected } from './conditions.ts'

export async function readVerbatim(
  source: Source,
  place: Place & { node: TargetNode },
  access: Access,
  { signal, limitS, isAction = false, isHeal = false, hasProof }: ReadLimits,
): Promise<Output> {
  const { command = '', exitCode = 0, expect, ignore } = source
  const { node } = place
  const isForShell = goesToShell(source, access.target, node)
  if (source.in === 'shell' && !isForShell) throw new AccessError('missing', `${node.name} has no Unix shell`)
  if (isForShell && access.target.system !== 'described')
    throw new AccessError('missing', `the root shell of ${node.name} takes no \`answers\``)
  const variables = Object.entries(variablesAt(place)).map(([name, value]) => quote(`${name}=${value}`))
  // A product whose login leads straight to root's prompt has a Unix shell, which gets the whole script at once.
  const isScript = access.target.system !== 'described' && node.console.prompt === '#' && !node.console.entry
  const written = isScript && exitCode !== 'any' ? stoppingAtFailure(command) : command
  const typed = isAction ? asArgument : asWords
  const line = isForShell ? `env ${variables.join(' ')} sh -c ${quote(command)}` : filledIn(written, place, typed)
  const {
    code,
    stdout,
    stderr,
    hungUp,
    skipped,
    unfamiliar,
    otherReadings = [],
  } = await access.console(node.name).run(line.trim(), {
    ...(!isForShell && { verbatim: true }),
    answers: answersFrom(source.answers).map(one => ({ ...one, text: filledIn(one.text, place, typed) })),
    newSession: isAction,
    isHeal,
    hasProof,
    readsLog: exitCode === 'any',
    foreseen: {
      texts: (expect ?? []).map(text => filledIn(text, place)),
      ignores: message => selected(message, { ignore }, { place }) === '',
    },
    timeoutMs: limitS * 1000,
    signal,
  })
  // A reboot ends the session, and only its announcement tells that from a lost connection.
  if (hungUp && !(isAction && expect))
    throw new AccessError('broken', `the console of ${node.name} exited before it showed its prompt again`)
  const output = {
    text: plain(stdout),
    errors: plain(stderr),
    ...(otherReadings.length > 0 && { otherReadings }),
    ...(code === null && { lacksExitCode: true }),
    ...(skipped !== undefined && { isCutShort: true }),
  }
  const all = `${output.errors}\n${output.text}`
  // PowerShell goes on after an unknown command, and may then exit 0.
  const rejection = rejectionIn(code === 0 ? output.errors : all, node.console.errors)
  if (rejection !== undefined) return { ...output, failure: 'rejected the command', unanswered: true, isRejected: true }
  const complaint = complaintIn(all)
  if (unfamiliar) return { ...output, failure: sayUnfamiliar(unfamiliar), unanswered: true }
  if (skipped !== undefined)
    return { ...output, complaint, failure: 'stopped before the last line of its script', unanswered: !complaint }
  const doubt = doubtOfSilence({ stdout, otherReadings })
  if (doubt !== undefined && complaint === undefined) return { ...output, failure: dependsOn(doubt), unanswered: true }
  if (exitCode === 'any' || code === exitCode) return output
  return code === null ? { ...output, complaint } : { ...output, failure: `exited ${code}` }
}

function sayUnfamiliar({ command, message }: NonNullable<CommandResult['unfamiliar']>): string {
  return (
    `answered "${withoutSecrets(command)}" with a message that may be an error, so nothing more was typed ` +
    `(if "${withoutSecrets(message)}" is harmless, add a pattern for it to \`ignore\`)`
  )
}

/** Some Windows programs print UTF-16. */
function plain(text: string): string {
  return text
    .replaceAll(/^[\uFEFF\uFFFD]+/g, '')
    .replaceAll('\0', '')
    .replaceAll(/\r+\n/g, '\n')
}
