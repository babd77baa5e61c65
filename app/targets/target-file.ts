// Reads and writes target files (YAML). A file with mistakes is refused, with the line and key of each.
import { existsSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { stringify } from 'yaml'
import { z } from 'zod'
import { allTwins } from '../../containers/index.ts'
import { namesContainers } from '../../harness/systems/generic/container-schema.ts'
import { containerTargetSchema, podTargetSchema } from '../../harness/systems/generic/target-schema.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { systemOf, systems, targetReadings } from '../../harness/systems/index.ts'
import { mistakesInReadings } from '../../harness/systems/shared/facts/replaced-readings.ts'
import { hasConsole, type Target } from '../../harness/target/target.ts'
import { everyFaultProvenAndHealed } from '../../harness/checks/recovery/every-fault-proven-and-healed.ts'
import type { FileAliases, KeyAlias } from '../aliases.ts'
import { ExitError, exitCodes } from '../exit.ts'
import type { Content, Format } from '../input/content.ts'
import { validated, type ParseResult } from '../input/read.ts'
import { withCurrentNames } from '../input/renamed.ts'
import { parseSource, readLimited } from '../input/source.ts'
import { exampleClusters } from './example-clusters.ts'
import { chainOf, type Chain } from './presets/chain.ts'
import { asCopy, inheritedIn, isLeftOut } from './presets/inherited.ts'
import { withoutChangedLimits } from '../../harness/scenario/preset-limits.ts'
import { mergedContentOf } from './presets/merge.ts'
import { candidatesIn, withDirectoriesAmong } from './presets/data-directories.ts'
import { fittedToNodes } from './presets/unusable.ts'
import { aliasesOf, textKindsOf } from '../input/schema-facts.ts'
import { deploymentOf, type Deployment } from './compose/deployment.ts'
import { composeFileOf } from './compose/nodes.ts'
import { hideSecretsOf } from './console-secrets.ts'
import { displayId, plainIdsOf } from '../../harness/history/stored-ids.ts'
import { withLoginsAtProxies } from '../../harness/systems/generic/mysql-logins.ts'
import { namesPods } from '../../harness/systems/generic/pod-schema.ts'
import { withMembers } from './kubernetes/nodes.ts'
import { durability, isServiceId } from '../../harness/target/untested.ts'

/** The renamed keys and keywords of all systems. */
export const targetAliases = aliasesOf(Object.values(systems).map(({ targetSchema }) => targetSchema))

/** Throws ExitError 2 with the file, the line and what was expected. */
export function readTargetFile(path: string): Target {
  const twins = allTwins.map(({ name }) => name)
  if (!existsSync(path))
    throw new ExitError(
      exitCodes.usage,
      `${path} is neither a file nor a built-in target. ` +
        `Twins: ${twins.join(', ')}. Example clusters: ${exampleClusters.join(', ')}. ` +
        'Run `haywire target new` to write a target file for your own cluster, ' +
        `or \`haywire lab up ${twins[0]}\` to get one for a twin.`,
    )
  if (statSync(path).isDirectory())
    throw new ExitError(
      exitCodes.usage,
      `${path} is a folder, not a target file. ` +
        `Run \`haywire lab up ${path}\` to start that cluster and write its target file.`,
    )
  return readTargetText(readLimited(path), path)
}

/** Needs no compose file, preset or pod, which may have changed or gone since the run that is being healed. */
export function readTargetName(path: string): string {
  const source = statSync(path).isFile() ? parseSource(readLimited(path), path) : undefined
  const format = {
    ...outlineFormat,
    schema: z.looseObject({ name: z.string(), compose: z.string(), extends: z.string() }),
  }
  const own: Record<string, unknown> = Object(source && mergedContentOf([{ path, source }], format).value)
  const refersToMore = own.compose ?? own.extends ?? own.kubernetes
  return refersToMore && typeof own.name === 'string' ? own.name : readTargetFile(path).name
}

/** Reads the text of a target file. `path` names it in errors; `completed` adds the keys that the text may omit. */
export function readTargetText(bytes: Uint8Array, path: string, completed?: (content: unknown) => unknown): Target {
  const source = parseSource(bytes, path)
  if (source.document.contents === null) throw new ExitError(exitCodes.usage, `${path} is empty`)
  let deployment: Deployment | undefined
  const read = readChain(chainOf({ path, source }), (written, merged) => {
    const content = completed?.(written) ?? written
    if (namesPods(content)) return { keys: withMembers(content, path) }
    deployment = deploymentOf(content, path, merged)
    return deployment ? { ...deployment, keys: { ...Object(content), ...deployment.keys } } : { keys: content }
  })
  if ('mistakes' in read) throw new ExitError(exitCodes.usage, `${path} is not a valid target file:\n${read.mistakes}`)
  hideSecretsOf(read.value)
  const target = withComposeFound(withLoginsAtProxies(read.value), path, deployment)
  return withModuleFound(withDirectoriesAmong(read.directories, target, deployment?.services), path)
}

function withComposeFound(target: Target, path: string, deployment: Deployment | undefined): Target {
  if (target.compose === undefined) return target
  const compose = composeFileOf(target.compose, path)
  if (!deployment) return { ...target, compose }
  const { isChosen, services, untested } = deployment
  return {
    ...target,
    compose,
    ...(untested.length > 0 && { untested: [...(target.untested ?? []), ...untested] }),
    ...(isChosen && { nodesChosenFrom: services.map(({ name }) => name) }),
  }
}

/** A workload module's path is relative to the target file. Other processes of a run may start elsewhere. */
function withModuleFound(target: Target & Partial<Pick<GenericTarget, 'workload'>>, path: string): Target {
  if (target.workload?.module === undefined) return target
  const workload = { ...target.workload, module: resolve(dirname(path), target.workload.module) }
  if (existsSync(workload.module)) return { ...target, workload }
  throw new ExitError(exitCodes.usage, `${path}: \`workload.module\` is ${workload.module}, which does not exist`)
}

/** Validates the content of a target file that is not written yet. */
export function readTargetContent(content: unknown): ParseResult<Target> {
  const path = 'the target file'
  return readChain(chainOf({ path, source: parseSource(Buffer.from(stringify(content)), path) }), written => ({
    keys: namesPods(written) ? withMembers(written, path) : written,
  }))
}

/** `directories` are the presets' candidates for `dataDirectories`. */
function readChain(
  chain: Chain,
  completed: (content: unknown, merged: Content) => { keys: unknown; witnesses?: string[] },
): { value: Target; directories: string[] } | { mistakes: string } {
  const format = formatFor(chain)
  const content = mergedContentOf(chain, format)
  // Until `system` is known, no key can be matched with that of a preset.
  const isOutline = chain.length > 1 && Object.is(format, outlineFormat)
  const read = validated(isOutline ? { ...content, doubts: [] } : content, format, written => {
    const { keys, witnesses } = completed(written, content)
    return fittedToNodes(keys, content, witnesses)
  })
  if ('mistakes' in read) return read
  const candidates = candidatesIn(content, format)
  return 'mistakes' in candidates
    ? candidates
    : { value: { ...withoutChangedLimits(read.value), ...inheritedIn(content) }, directories: candidates.value }
}

/** The keys of a target file and its presets, with their current names. They are not validated. */
export function mergedKeysOf(bytes: Uint8Array, path: string): Record<string, unknown> {
  const chain = chainOf({ path, source: parseSource(bytes, path) })
  const format = formatFor(chain)
  const merged = mergedContentOf(chain, format)
  return Object(withCurrentNames(asCopy({ ...Object(merged.value), ...inheritedIn(merged) }), format.aliases))
}

/** Omits what each run detects on the nodes: the file has no keys for that. */
export function targetFileText({
  python: _p,
  quotas: _q,
  ownMemory: _o,
  netem: _n,
  basicNft: _b,
  lostAtBoot: _l,
  twinOf: _t,
  ...target
}: Target): string {
  // On a generic node, the key itself says that there is a console.
  const nodes = target.nodes.map(({ console, ...node }) =>
    target.system === 'described' && !hasConsole({ console }) ? node : { ...node, console },
  )
  const yaml = stringify(withCurrentNames(asCopy({ ...target, nodes }), aliasesFor(target)), { lineWidth: 0 })
  return `# Written by \`haywire lab up\`. Use it with: haywire run --target THIS-FILE --yes ${target.name}\n${yaml}`
}

/** Only requires a known `system`, which decides the schema of the other keys. */
const outlineFormat = {
  schema: z.looseObject({
    system: z.enum(Object.keys(systems)),
    compose: z.unknown().optional(),
    kubernetes: z.unknown().optional(),
  }),
  aliases: { keys: [], values: targetAliases.values },
  kindOf: () => 'name',
} satisfies Format

/** The keys of `notApplicable` are check ids, whose stored form depends on the system. */
function aliasesFor(target: Pick<Target, 'system'>): FileAliases {
  const ids = systemOf(target).checks.map(({ name }) => name)
  const checks = Object.entries(plainIdsOf('check', ids)).map(([id, plain]): KeyAlias => [`notApplicable.${id}`, plain])
  return { ...targetAliases, keys: [...targetAliases.keys, ...checks] }
}

function attachedSchemaFor(content: unknown): z.ZodType<Target> | undefined {
  if (namesPods(content)) return podTargetSchema
  return namesContainers(content) ? containerTargetSchema : undefined
}

/** By the schema that each is built from, because building one takes longer than reading a file. */
const formats = new Map<z.ZodType, Format<Target>>()

function formatFor(chain: Chain): Format<Target> {
  const { value: content } = mergedContentOf(chain, outlineFormat)
  const outline = outlineFormat.schema.safeParse(content)
  if (!outline.success) return outlineFormat as unknown as Format<Target>
  const { name, targetSchema } = systemOf(outline.data)
  const base = (name === 'described' && attachedSchemaFor(content)) || targetSchema
  const format = formats.get(base) ?? buildFormat(base, outline.data)
  formats.set(base, format)
  return format
}

function buildFormat(base: z.ZodType<Target>, outline: Pick<Target, 'system'>): Format<Target> {
  const { name, checks, words, facts = [] } = systemOf(outline)
  const labels = Object.keys(words)
  // A misspelt label would be ignored silently. An unknown name under `notChecked` is allowed, because the target may
  // have lost that reading, for example together with its root shell.
  const schema = base.superRefine((target, context) => {
    for (const label of Object.keys(target.words ?? {}).filter(key => !labels.includes(key)))
      context.addIssue({
        code: 'custom',
        path: ['words', label],
        message: `${displayId('system', name)} has no such label; valid labels: ${labels.join(', ') || 'none'}`,
      })
    if (target.readings)
      for (const [path, message] of mistakesInReadings(target, targetReadings(target), facts))
        context.addIssue({ code: 'custom', path, message })
    for (const check of Object.keys(target.notApplicable ?? {})) {
      const path = ['notApplicable', check]
      if (check === everyFaultProvenAndHealed.name)
        context.addIssue({ code: 'custom', path, message: 'always applies, because an unproven fault tests nothing' })
      else if (
        check !== durability &&
        !isServiceId(check) &&
        !isLeftOut(check, target) &&
        !checks.some(known => known.name === check)
      )
        context.addIssue({ code: 'custom', path, message: 'is not the id of a check; `haywire list` shows them' })
    }
  })
  const limits = [...new Set(checks.flatMap(({ bounds: limits }) => limits))]
  return { schema, aliases: aliasesFor(outline), kindOf: textKindsOf(schema), keysOf: { bounds: limits } }
}
