// The keys of a target file that read the product through its GUI and CLI: `inSync` and `checks`.
import { z } from 'zod'
import { command, oneOrMore, pattern } from '../target/keys/fields.ts'
import { readingFields, sourceFields, type PageStep, type Source } from '../target/keys/source.ts'
import type { Target } from '../target/target.ts'
import type { NodeEnv } from '../own-commands.ts'
import { selectorFields } from '../target/keys/exact-read.ts'

export interface InspectionKeys {
  /** things that must be equal on all nodes, and equal before and after the faults */
  inSync?: Record<string, SyncedItem>
  /** the user's GUI and CLI checks, by name */
  checks?: Record<string, NamedCheck>
}

/** What a source may use of a target. Only a generic cluster has the optional keys, and only a product has `gui`. */
export interface SourceTarget extends Target, InspectionKeys {
  doors?: Record<string, (Omit<Source, 'expect'> & { url: string }) | { command: string }>
  onThisHost?: { folder?: string | undefined; env?: NodeEnv | undefined }
  gui?: { url?: string }
}

export const moments = ['before', 'during', 'after', 'no-quorum'] as const

export type Moment = (typeof moments)[number]

const nodeNames = z.array(z.string()).min(1, 'needs at least one node')

export const syncedItem = z.strictObject({
  ...readingFields,
  ...selectorFields,
  only: pattern.optional().describe('A regular expression for the lines to compare. Default: all.'),
  ignore: oneOrMore(pattern).optional().describe('One or more regular expressions for lines that may differ.'),
  confidential: z.boolean().optional().describe('`true` to show and keep only digests of the lines.'),
  on: nodeNames
    .optional()
    .meta({ textKind: 'name', description: 'The nodes to compare. Default: all except the witnesses.' }),
  change: z
    .strictObject({
      do: command.describe('Makes the change, on the primary.'),
      undo: command.describe('Reverts the change, on the primary.'),
    })
    .optional()
    .describe('A change that Haywire makes while a node is away, and that must reach every node.'),
})

export const namedCheck = z.strictObject({
  ...sourceFields,
  primary: pattern.optional().describe('A regular expression whose first group names the primary.'),
  when: oneOrMore(z.enum([...moments, 'step', 'precondition']))
    .optional()
    .describe(
      'When to check. Default: `[before, after]`, and also `during` if the check refers to the primary. ' +
        '`step`: only where a step names it. `precondition`: no scenario starts unless it holds.',
    ),
  on: z
    .union([z.enum(['all', 'primary', 'standbys']), nodeNames], {
      error: 'must be all, primary, standbys, or a list of nodes: [ node-1 ]',
    })
    .optional()
    .meta({
      textKind: 'name',
      description: 'Where to check: `all` (the default, without witnesses), `primary`, `standbys`, or a list of nodes.',
    }),
})

export type { PageStep, Source }
export type SyncedItem = z.output<typeof syncedItem>
export type ItemChange = NonNullable<SyncedItem['change']>
export type NamedCheck = z.output<typeof namedCheck>
