// Refuses to send anything to a real cluster without `--yes`, unless its target file declares that as a reading.
//
// Nothing else is known to be read-only: `show tech | redirect` writes a file, and some appliances reboot on a GET.
import { isDeepStrictEqual } from 'node:util'
import { longForm, saySource } from '../../../harness/source.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { type Source, conditionKeys } from '../../../harness/target/keys/source.ts'
import type { Target } from '../../../harness/target/target.ts'
import { plain } from '../../../reports/redact.ts'
import { footprintOf } from '../../catalogue/preview/footprint.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { sourceOf, type Trial } from './trial.ts'
import type { NamedCheck } from '../../../harness/sources/keys.ts'

/** The keys that have no effect on what is sent. */
const judgingKeys = new Set([
  ...conditionKeys,
  ...'primary exitCode acceptStatus confidential when on change'.split(' '),
])

/** Throws ExitError 2. */
export function requireConsent(trials: Trial[], target: Target, yes: string | undefined): void {
  const { name, nodes, compose, kubernetes } = target
  if (yes === name) return
  if (yes !== undefined) throw new ExitError(exitCodes.usage, `--yes names ${yes}, but the target is ${name}`)
  const sources = trials.flatMap(({ step, skipped }) =>
    skipped ? [] : [sourceOf(step, target), step.prove && longForm(step.prove)].map(source => ({ step, source })),
  )
  const unsure = sources.flatMap(({ step, source }) => {
    if (!source || declarationsOf(source, target).length > 0) return []
    // Their values may be secrets.
    const headers = Object.keys(source.headers ?? {}).map(header => `, with the header ${header}`)
    const sent = saySource(source) + headers.join('')
    return sent + (step.on ? ` (on ${step.on.join(', ').replaceAll(/\b(?:role|named) /g, '')})` : '')
  })
  if (kubernetes) unsure.push(...footprintOf(target))
  else if (nodes.some(({ container }) => container))
    unsure.push(`add a helper to each container${compose ? `, and start ${compose} if it is not running` : ''}`)
  if (unsure.length === 0) return
  const list = ['', ...new Set(unsure)].join('\n').replaceAll('\n', '\n  ')
  throw new ExitError(
    exitCodes.usage,
    `Haywire cannot know whether this changes ${name}:${plain(list)}\nNothing was sent. Confirm with --yes ${name}.`,
  )
}

/** The target file's readings that send the very same. */
export function declarationsOf(source: Source, target: Target): NamedCheck[] {
  const { checks = {}, inSync = {}, onNodes } = target as Partial<GenericTarget>
  return [...Object.values(checks), ...Object.values(inSync), onNodes?.holds, onNodes?.whole]
    .flatMap(declared => (declared === undefined ? [] : longForm(declared)))
    .filter(declared => sendsTheSame(declared, source))
}

export function sendsTheSame(one: Source, other: Source): boolean {
  return isDeepStrictEqual(requestOf(one), requestOf(other))
}

function requestOf(source: Source): object {
  return Object.fromEntries(Object.entries(source).filter(([key]) => !judgingKeys.has(key)))
}
