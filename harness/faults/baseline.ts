// Keeps what an exact proof has read before the action, so that any process can tell whether it reads the same again.
import { randomUUID, scryptSync } from 'node:crypto'
import type { SourceResult } from '../source.ts'
import type { Source } from '../target/keys/source.ts'
import { inOneLine } from '../text/words.ts'

/** It goes into the journal, and a value may be a password. */
export interface Baseline {
  salt: string
  digest: string
  /** completes the sentence `node-1 …`, without secrets */
  said: string
}

/** `result` has said no. */
export function baselineOf(source: Source, result: SourceResult, salt: string = randomUUID()): Baseline {
  const digest = scryptSync(JSON.stringify(gistOf(source, result)), salt, 16).toString('hex')
  return { salt, digest, said: sayFound(result) }
}

/** What an exact read that says no has found. It completes the sentence `node-1 …`, without secrets. */
export function sayFound({ problem = '' }: SourceResult): string {
  return problem.replace(/, expected .*/s, '')
}

/** Names both readings if this no is another one than that before the action. */
export function differenceFrom(before: Baseline, source: Source, result: SourceResult): string | undefined {
  const { digest, said } = baselineOf(source, result, before.salt)
  return digest === before.digest ? undefined : `${said}, but before the action it ${before.said}`
}

/**
 * Why the proof says no. The order of a list, its other values, a measured number and the length of a list that need
 * not have a certain one all change by themselves.
 */
function gistOf({ count }: Source, { exact }: SourceResult): string[] | number | boolean {
  const { values = [], mismatches = [] } = exact ?? {}
  if (mismatches.length > 0) return mismatches.map(({ text }) => inOneLine(text)).toSorted()
  return Number(count) > 0 ? values.length : count === undefined && values.length > 0
}
