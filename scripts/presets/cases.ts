// Reads the cases of the presets' contract, each a folder with a deployment and the truth about it.
import { globSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parse } from 'yaml'
import { z } from 'zod'

const casesFolder = resolve(import.meta.dirname, '../../test/presets/contract')

export const versions = ['oldest', 'newest'] as const
export type Version = (typeof versions)[number]

const origin = z.strictObject({
  debian: z.string().default('bookworm'),
  conda: z.array(z.string()).default([]),
  /** installed beside those of `conda` */
  npm: z.array(z.string()).default([]),
  /** for the Dockerfile */
  args: z.record(z.string(), z.string()).default({}),
})

const source = z.union([z.string().min(1), z.array(z.string()).min(1)])

const trueRun = z
  .strictObject({
    scenario: z.string(),
    target: z.string().default('target.yaml'),
    clientEnv: z.record(z.string(), z.string()).default({}),
    verdict: z.enum(['passed', 'failed', 'inconclusive']),
    failing: z.array(z.string()).default([]),
    mayFail: z.array(z.string()).default([]),
    reason: z.string().min(1),
    source,
    /** replaces these keys for the oldest version */
    oldest: z.strictObject({ mayFail: z.array(z.string()), reason: z.string().min(1), source }).optional(),
  })
  .refine(({ verdict, failing }) => (verdict === 'failed') === failing.length > 0, '`failing` goes with `failed`')

const truth = z.strictObject({
  versions: z.strictObject({ oldest: origin.optional(), newest: origin }),
  printVersion: z.tuple([z.string()], z.string()),
  /** why no published image can replace the case's own */
  needsOwnImage: z.string().optional(),
  runs: z
    .record(z.string(), trueRun)
    .refine(runs => 'power-loss' in runs && 'partition' in runs, 'needs power-loss and partition')
    .refine(runs => Object.values(runs).some(({ verdict }) => verdict === 'failed'), 'needs a run that fails'),
  health: z.strictObject({
    service: z.string(),
    process: z.string(),
    supervisor: z.string().optional(),
    logOut: z.union([z.strictObject({ do: z.string(), undo: z.string() }), z.strictObject({ impossible: z.string() })]),
  }),
})

export type Origin = z.infer<typeof origin>
export type TrueRun = z.infer<typeof trueRun>

export interface Case extends z.infer<typeof truth> {
  name: string
  folder: string
  /** the version that `runs` is true of */
  version: Version
}

export function caseNames(): string[] {
  return globSync('*/truth.yaml', { cwd: casesFolder }).map(dirname).sort()
}

export function readCase(name: string, version: Version = 'newest'): Case {
  const folder = join(casesFolder, name)
  const file = join(folder, 'truth.yaml')
  const { data, error } = truth.safeParse(parse(readFileSync(file, 'utf8'), { merge: true }))
  if (error) throw new Error(`${file} is not valid:\n${z.prettifyError(error)}`)
  if (version === 'oldest') for (const run of Object.values(data.runs)) Object.assign(run, run.oldest)
  return { ...data, name, folder, version }
}

export function partsOf({ runs }: Case): string[] {
  return ['image', ...Object.keys(runs), 'health']
}
