// Loads a planted defect: a folder with defect.json, and with apply.sh or a replacement for the workload module.
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { z } from 'zod'
import { clients } from '../../containers/generic/networks.ts'
import { hasClientCommands } from '../../containers/generic/twin.ts'
import { knownChecks } from '../../harness/systems/checks.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import type { Target } from '../../harness/target/target.ts'
import { catalogue } from './catalogue.ts'
import { defectAliases } from '../aliases.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { nearId } from '../input/near.ts'
import { readAs } from '../input/read.ts'
import { parseSource, readLimited } from '../input/source.ts'
import { projectRoot } from '../project.ts'
import { displayId, displayIds, storedId } from '../../harness/history/stored-ids.ts'

const schema = z.strictObject({
  name: z.string().min(1),
  system: z.string().min(1),
  nodes: z.union([z.literal('all'), z.array(z.string().min(1)).min(1)]),
  /** one sentence */
  what: z.string().min(1),
  /** the checks that should detect it */
  breaks: z.array(z.string()).optional(),
  /** ids of the scenarios that trigger it, if not every scenario with those checks does */
  scenarios: z.array(z.string()).optional(),
  /** `test-checks` skips it by default, because another defect tests the same check faster */
  long: z.literal(true).optional(),
  when: z.enum(['before-start', 'formed']).default('before-start'),
})

export interface Defect extends z.infer<typeof schema> {
  /** absolute path of its folder */
  dir: string
}

/** The name to pass to `--defect`. For a bundled defect it works in any folder and on any machine. */
export function shownFolder({ dir }: Defect): string {
  const own = relative(projectRoot, dir)
  return own.startsWith('..') ? dir : own
}

export function readDefect(folder: string): Defect {
  // The docs name bundled defects as `containers/ssm/defects/…`, which must work from any folder.
  const dir = [resolve(folder), join(projectRoot, folder)].find(dir => existsSync(join(dir, 'defect.json')))
  if (dir === undefined)
    throw new ExitError(exitCodes.usage, `${folder} is not a planted defect: it has no defect.json`)
  if (!hasScript({ dir }) && moduleOf({ dir }) === undefined)
    throw new ExitError(exitCodes.usage, `${folder} is not a planted defect: it has no apply.sh`)
  const descriptor = join(dir, 'defect.json')
  const read = readAs(parseSource(readLimited(descriptor), descriptor), {
    schema,
    aliases: defectAliases,
    kindOf: ([key]) => (key === 'what' ? 'prose' : 'name'),
  })
  if ('mistakes' in read) throw new ExitError(exitCodes.usage, `${descriptor}:\n${read.mistakes}`)
  const { system, breaks, scenarios } = read.value
  return {
    ...read.value,
    system: storedId('system', system),
    ...(breaks && { breaks: breaks.map(id => storedId('check', id, system)) }),
    ...(scenarios && { scenarios: scenarios.map(id => storedId('scenario', id)) }),
    dir,
  }
}

/** Whether it changes the twin's machines. Otherwise it only replaces the workload module. */
export function hasScript({ dir }: Pick<Defect, 'dir'>): boolean {
  return existsSync(join(dir, 'apply.sh'))
}

/** The target with the workload module of the last defect that has one. */
export function withDefectiveClients(target: Target, defects: Defect[]): Target {
  const module = defects.flatMap(defect => moduleOf(defect) ?? []).at(-1)
  if (module === undefined || !target.workload) return target
  const workload = { ...target.workload, module }
  return { ...target, workload }
}

function moduleOf({ dir }: Pick<Defect, 'dir'>): string | undefined {
  return ['client.ts', 'client.mjs'].map(name => join(dir, name)).find(path => existsSync(path))
}

/** The defects that come with a twin. */
export function plantedDefects(system: string): Defect[] {
  const folder = join(projectRoot, 'containers', system, 'defects')
  if (!existsSync(folder)) return []
  return readdirSync(folder, { withFileTypes: true })
    .filter(entry => entry.isDirectory())
    .map(entry => readDefect(join(folder, entry.name)))
}

/** Refuses a defect for another system, or for nodes that the twin does not have. */
export function checkDefects(defects: Defect[], target: Pick<Target, 'system' | 'nodes' | 'twinOf'>): void {
  const { twinOf: system = target.system, nodes } = target
  const generic = 'onThisHost' in target ? (target as GenericTarget) : undefined
  const names = [...nodes.map(({ name }) => name), ...(generic && hasClientCommands(generic) ? [clients] : [])]
  for (const defect of defects) {
    if (defect.system !== system)
      throw new ExitError(
        exitCodes.usage,
        `${basename(defect.dir)} is a defect for ${displayId('system', defect.system)}, ` +
          `but the target's system is ${displayId('system', system)}`,
      )
    if (moduleOf(defect) !== undefined && generic?.workload?.module === undefined)
      throw new ExitError(
        exitCodes.usage,
        `${basename(defect.dir)} replaces the workload module, but the target has no \`workload.module\``,
      )
    if (moduleOf(defect) !== undefined && !hasScript(defect)) continue
    const stranger = defect.nodes === 'all' ? undefined : defect.nodes.find(node => !names.includes(node))
    if (stranger)
      throw new ExitError(
        exitCodes.usage,
        `${basename(defect.dir)} is for the node ${stranger}, but the twin has: ${names.join(', ')}`,
      )
  }
}

/**
 * Refuses a defect that names an unknown check or scenario, since a typo would count as a missed defect. `chosen` are
 * the ids of the scenarios to run, which may include the user's own.
 */
export async function checkNames(defects: Defect[], chosen: readonly string[] = []): Promise<void> {
  if (defects.length === 0) return
  const scenarios = (await catalogue()).map(({ id }) => id)
  for (const { dir, system, breaks = [], scenarios: provoking = [] } of defects) {
    const refuse = (what: string, name: string, near: string | undefined, all: string[]): never => {
      throw new ExitError(
        exitCodes.usage,
        `${basename(dir)} names the ${what} ${JSON.stringify(name)}, which does not exist; ${near === undefined ? `there are: ${all.join(', ')}` : `did you mean ${near}?`}`,
      )
    }
    for (const name of breaks) {
      if (knownChecks.some(check => check.name === name)) continue
      const own = knownChecks.filter(({ systems }) => Object.hasOwn(systems, system)).map(check => check.name)
      refuse('check', name, nearId('check', name, own), displayIds('check', own))
    }
    for (const name of provoking) {
      if (scenarios.includes(name) || chosen.includes(name)) continue
      const own = scenarios.filter(id => id.startsWith(`${system}/`))
      const near = nearId('scenario', name, own) ?? nearId('scenario', `${system}/${name}`, own)
      // A name that resembles no known one may be a user's scenario in another folder.
      if (near !== undefined || storedId('system', dirname(name)) !== system)
        refuse('scenario', name, near, displayIds('scenario', own))
    }
  }
}
