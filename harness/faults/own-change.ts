// The rule for a user's undo, of a step and of a fault: it runs only if its proof has changed since the action.
import { expectsText, type SourceResult } from '../source.ts'
import type { Source } from '../target/keys/source.ts'
import { displayed } from '../text/displayed-text.ts'
import { keepsLine } from '../text/line-filter.ts'
import { withVariables } from '../text/variables.ts'
import { hasWords } from '../text/words.ts'
import { eventually, NotObserved, type PollResult } from '../time/eventually.ts'
import { holdsFor } from '../values/compare.ts'
import { hasSelector, isExact } from '../values/exact-read.ts'
import { withValuesOf } from '../values/select.ts'
import { sayFound } from './baseline.ts'
import { filterWordsOf, wordsIn } from './proof-filters.ts'

/** A proof could be read before the action, so one that stays `unreadable` has changed too. */
export type Reading = 'as before' | 'changed' | 'unreadable'

interface Waiting {
  /** how long the proof may lag */
  lagMs: number
  signal: AbortSignal
}

/**
 * Why an undo could destroy something, although its proof says no before the action. A proof of "the account is active"
 * says no for the user's locked account too, so the proof must name each value that is already there. The result
 * completes the sentence `node-1 …`.
 */
export function whyNotOwn(proof: Source, no: SourceResult, variables: Record<string, string>): string | undefined {
  if (!isExact(proof)) return hidesState(proof, no, variables) ? `${no.problem}, ${needsExactRead}` : undefined
  const { values = [], mismatches = [] } = no.exact ?? {}
  const { noneOf = [], count } = withValuesOf(variables, proof)
  const unnamed = (mismatches.length > 0 || count !== undefined ? mismatches : values).filter(
    value => (hasSelector(proof) || value.text.trim() !== '') && holdsFor(value, { noneOf }, {}) !== false,
  )
  if (unnamed.length === 0) return undefined
  const found = sayFound(no)
  // That sentence has no secrets.
  const texts = new Set(unnamed.map(({ text }) => (found.includes(text.trim()) ? JSON.stringify(text.trim()) : '…')))
  return (
    `${found}, which \`undo\` might delete. If \`undo\` restores that value, ` +
    `add \`noneOf: [${[...texts].join(', ')}]\` to \`prove\``
  )
}

/**
 * The same for a proof that shows nothing of what is there, such as `grep -q active`, or `grep active` without a match.
 * It is safe if it has found no page, if it looks only for what the undo names, or if the undo has a name of this run.
 */
export function whyBlind(proof: Source, undo: Source, no?: SourceResult): string | undefined {
  const undoing = JSON.stringify(undo).replaceAll(/\\./g, ' ')
  if (isNotFound(no?.output) || /\$\{?HAYWIRE_UNIQUE\b/.test(undoing)) return undefined
  if (expectsText(proof)) {
    const named = wordsIn(undoing)
    const word = no && foundNothing(proof, no) ? filterWordsOf(proof).find(one => !named.includes(one)) : undefined
    return word && `finds nothing with its filter, and "${word}" in that may hide something that \`undo\` might delete`
  }
  const [, file] = /^test -e (\S+)$/.exec((proof.command ?? proof.clientCommand ?? '').trim()) ?? []
  const hasFile = file !== undefined && (undo.command ?? undo.clientCommand)?.split(/[\s;]+/).includes(file)
  return hasFile ? undefined : 'says no without showing what is there now, which `undo` might delete'
}

/** The reading that decides about an undo, which must not run after `as before`. `read` must not reject. */
export function readBeforeUndo<Result extends { reading: Reading }>(
  read: () => Promise<Result>,
  { mayYetChange, ...waiting }: Waiting & { mayYetChange: boolean },
): Promise<Result> {
  return readUntil(({ reading }) => reading === 'changed' || (reading === 'as before' && !mayYetChange), read, waiting)
}

/** Reads a proof until its result is final, and returns the last one. `read` must not reject. */
export async function readUntil<Result>(
  isFinal: (result: Result) => boolean,
  read: () => Promise<Result>,
  { lagMs, signal }: Waiting,
): Promise<Result> {
  let last: Result | undefined
  const look = async (): Promise<PollResult<Result>> => {
    last = await read()
    return { value: last, satisfied: isFinal(last), observed: 'it was read' }
  }
  // Each reading has its own timeout.
  const options = { within: `${lagMs}ms`, pollWithin: '24h', every: '500ms', signal } as const
  return eventually('the proof', look, options).then(
    ({ value }) => value,
    (error: unknown) => (error instanceof NotObserved && last ? last : Promise.reject(error)),
  )
}

const needsExactRead =
  'so it may have something that `undo` would delete or overwrite. In `prove`, select the value with `field`, `cell` ' +
  'or `extract`, and add `equals` or `count`: `haywire try` prints such reads. Or name the earlier state in `absent`'

/** Whether a text match has found something other than the change, and does not say what. */
function hidesState(proof: Source, { output }: SourceResult, variables: Record<string, string>): boolean {
  const { expect, extract, absent = [] } = proof
  if ((expect ?? extract) === undefined || isNotFound(output)) return false
  const found = displayed(output.text).split('\n').filter(keepsLine(proof, variables)).join('\n')
  return found.trim() !== '' && !absent.some(words => hasWords(found, withVariables(words, variables)))
}

/** `grep -c` and `wc -l` print 0 for nothing. */
function foundNothing(proof: Source, { exact, value, shown }: SourceResult): boolean {
  const found = isExact(proof) ? (exact?.values ?? []).map(({ text }) => text).join('') : value
  return found.trim() === '' || shown.trim() === '0'
}

function isNotFound(output: SourceResult['output'] | undefined): boolean {
  return output?.status === 404 || output?.status === 410
}
