// The schemas of `inSync` and `checks`, and the mistakes that show only in the whole target file.
import { z } from 'zod'
import { httpFields, httpMistakes, type Mistake } from '../endpoint-schema.ts'
import type { GenericTarget } from '../target.ts'
import { namedCheck, syncedItem, type NamedCheck, type Source, type SyncedItem } from './keys.ts'
import { isOnEachNode, placeholderNames, refersToPrimary, usesPrimary } from './placeholders.ts'

/** All entries are read at the same time, on every node. */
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
        const general = sourceMistakes(read as T)
        for (const [path, message] of general.length > 0 ? general : mistakesIn(read as T))
          context.addIssue({ code: 'custom', path, message })
      }),
    )
    .refine(entries => Object.keys(entries).length <= mostEntries, `may have at most ${mostEntries} entries`)
}

const keysByKind = {
  command: ['exitCode'],
  clientCommand: ['exitCode'],
  url: ['acceptStatus', ...Object.keys(httpFields)],
  page: ['acceptStatus', 'login', 'loginSteps', 'steps', 'module'],
}

function sourceMistakes(source: NamedCheck): Mistake[] {
  const [given, ...more] = Object.entries(keysByKind).filter(([kind]) => kind in source)
  if (!given || more.length > 0) return [[[], 'needs exactly one of `command`, `clientCommand`, `url` and `page`']]
  const [kind, own] = given
  const foreign = new Set(Object.values(keysByKind).flatMap(keys => keys.filter(key => !own.includes(key))))
  const { method, headers, loginSteps } = source
  return [
    ...[...foreign].flatMap(key => mistakeIf(key in source, [key], `does not apply to a \`${kind}\``)),
    ...httpMistakes({ method, headers }),
    ...unknownPlaceholders(source),
    ...typedPasswords(source),
    ...mistakeIf(
      loginSteps?.every(step => !('fill' in step)),
      ['loginSteps'],
      'needs a `fill` step',
    ),
    ...mistakeIf(
      source.on !== undefined && !isOnEachNode(source),
      ['on'],
      'does not apply, because this is read only once: use NODE as the host, or $HAYWIRE_ADDRESS',
    ),
  ]
}

/** A misspelt placeholder in `absent` would never match, and so always pass. */
function unknownPlaceholders({ url, page, expect, absent }: NamedCheck): Mistake[] {
  return Object.entries({ url, page, expect, absent }).flatMap(([key, texts = []]) =>
    [...String(texts).matchAll(/\$\{?(HAYWIRE_\w*)/g)].flatMap(([, name = '']) =>
      mistakeIf(!placeholderNames.includes(name), [key], `$${name} is not one of $${placeholderNames.join(', $')}`),
    ),
  )
}

function typedPasswords({ loginSteps, steps }: Source): Mistake[] {
  return Object.entries({ loginSteps, steps }).flatMap(([key, all = []]) =>
    all.flatMap((step, index) =>
      mistakeIf(
        'fill' in step && typeof step.with === 'string' && /pass ?(?:word|phrase|code)|secret|token/i.test(step.fill),
        [key, String(index), 'with'],
        'is a secret: refer to it as env:NAME or file:/path',
      ),
    ),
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
      item.page && !(item.expect ?? item.only),
      [],
      'needs `expect` or `only`: otherwise equal error pages would count as in sync',
    ),
  ]
}

function checkMistakes(check: NamedCheck): Mistake[] {
  const { page, module, exitCode, expect, primary, when } = check
  const provesNothing = (page !== undefined && module === undefined) || exitCode === 'any'
  return [
    ...mistakeIf(provesNothing && !(expect ?? primary), [], 'needs `expect` or `primary`, or an error would pass'),
    ...mistakeIf(
      primary && !/(?<!\\)\((?!\?[:=!]|\?<[=!])/.test(primary),
      ['primary'],
      'needs a group: Leader: (\\S+)',
    ),
    ...mistakeIf(
      when?.includes('no-quorum') && refersToPrimary(check),
      ['when'],
      'without quorum there is no primary to refer to: move `no-quorum` to a check of its own',
    ),
  ]
}

function mistakeIf(isWrong: unknown, path: string[], message: string): Mistake[] {
  return isWrong ? [[path, message]] : []
}
