// The schemas of `inSync` and `checks`, and the mistakes that show only in the whole target file.
import { z } from 'zod'
import type { GenericTarget } from '../target.ts'
import { namedCheck, syncedItem, type NamedCheck, type SyncedItem } from '../../../sources/keys.ts'
import { isOnEachNode, isOnlyPrecondition, refersToPrimary, usesPrimary } from '../../../sources/placeholders.ts'
import { sourceMistakes } from '../../../target/keys/source.ts'
import { mistakeIf, type Mistake } from '../../../target/keys/fields.ts'
import { checkMistakes } from '../../../sources/check-mistakes.ts'
import { hasSelector } from '../../../values/exact-read.ts'

/** All entries except preconditions are read at the same time, on every node. */
const mostEntries = 20

export const inSyncSchema = byName<SyncedItem>(syncedItem, itemMistakes)

export const checksSchema = byName<NamedCheck>(namedCheck, checkMistakes)

/** The mistakes that depend on other keys of the file. */
export function targetMistakes(target: GenericTarget): Mistake[] {
  const { inSync = {}, checks = {}, nodes, onNodes, services, activeActive, promises } = target
  const entries = Object.entries({ inSync, checks }).flatMap(([key, all]) =>
    Object.entries<NamedCheck>(all).map(([name, entry]) => ({ path: [key, name], entry })),
  )
  return entries.flatMap(({ path, entry }): Mistake[] => [
    ...(Array.isArray(entry.on) ? entry.on : [])
      .filter(name => !nodes.some(node => node.name === name))
      .map((name): Mistake => [[...path, 'on'], `there is no node ${name}`]),
    ...mistakeIf(
      refersToPrimary(entry) && activeActive,
      path,
      'refers to the primary, but the cluster is active-active',
    ),
    ...mistakeIf(
      refersToPrimary(entry) && (onNodes.holds ?? services ?? activeActive) === undefined,
      path,
      'refers to the primary, so it needs `onNodes.isPrimary`',
    ),
    ...mistakeIf(
      entry.when?.includes('no-quorum') && !promises.includes('minority-holds-nothing'),
      [...path, 'when'],
      '`no-quorum` needs `no-primary-without-quorum` in `guarantees`',
    ),
  ])
}

function byName<T extends NamedCheck>(entry: z.ZodType, mistakesIn: (entry: T) => Mistake[]): z.ZodType {
  return z
    .record(
      z.string().regex(/^[a-z][a-z0-9-]*$/, 'a name may have only lowercase letters, digits and dashes'),
      entry.superRefine((read, context) => {
        const general = entryMistakes(read as T)
        for (const [path, message] of general.length > 0 ? general : mistakesIn(read as T))
          context.addIssue({ code: 'custom', path, message })
      }),
    )
    .refine(
      entries => Object.values(entries).filter(one => !isOnlyPrecondition(one as T)).length <= mostEntries,
      `may have at most ${mostEntries} entries`,
    )
}

function entryMistakes(entry: NamedCheck): Mistake[] {
  const general = sourceMistakes(entry)
  if (general.length > 0) return general
  return mistakeIf(
    entry.on !== undefined && !isOnEachNode(entry),
    ['on'],
    'does not apply, because this is read only once: use NODE as the host, or $HAYWIRE_ADDRESS',
  )
}

function itemMistakes(item: SyncedItem): Mistake[] {
  return [
    ...mistakeIf(usesPrimary(item), [], 'cannot refer to the primary, because it must be the same after a failover'),
    ...mistakeIf(
      item.change && (!isOnEachNode(item) || item.on?.length === 1),
      ['change'],
      'needs an item that is read on at least two nodes: use NODE as the host, or $HAYWIRE_ADDRESS',
    ),
    ...mistakeIf(item.exitCode === 'any', ['exitCode'], 'cannot be `any`: equal errors would count as in sync'),
    ...mistakeIf(
      item.page && !(item.expect ?? item.only ?? item.extract ?? hasSelector(item)),
      [],
      'needs `expect` or `only`: otherwise equal error pages would count as in sync',
    ),
  ]
}
