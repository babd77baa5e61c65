// Recognizes the software of a new target, and offers its preset.
import { dirname, isAbsolute, relative } from 'node:path'
import { stringify } from 'yaml'
import { lacksShell, shellOn } from '../../../harness/own-commands.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import { limited } from '../../../harness/time/deadline.ts'
import { isPresetFile } from '../../targets/presets/chain.ts'
import { requiredVariables } from '../../targets/presets/required.ts'
import { shippedPresets } from '../../targets/presets/shipped.ts'
import { mergedKeysOf, readTargetContent } from '../../targets/target-file.ts'
import type { Answers } from './answers.ts'
import { trialLimitMs } from './try-out.ts'

type Say = (line: string) => void

/** Loads the preset that the answers name, and asks for the variables that it requires. Throws ExitError 2. */
export async function inheritPreset(answers: Answers): Promise<void> {
  const preset = answers.get('extends')
  if (preset === 'none') delete answers.content.extends
  else if (preset !== undefined) answers.inherited = keysOf(preset)
  for (const { name, meaning } of requiredVariables(answers.inherited)) {
    const key = `onNodes.env.${name}`
    if (!answers.isGiven(key))
      answers.set(key, await answers.text(`${name} (${meaning})`, `--set ${key}=… (${meaning})`))
  }
  answers.requireAll()
}

function keysOf(preset: unknown): Record<string, unknown> {
  return mergedKeysOf(Buffer.from(stringify({ extends: preset, workload: {} })), '--set extends')
}

/**
 * A preset that builds on another is the more specific, and comes first. Without prompts, the only most specific one is
 * taken, unless it needs answers or flags already describe the software.
 */
export async function offerPreset(
  answers: Answers,
  fits: (recognize: string, name: string) => boolean,
  say: Say,
): Promise<void> {
  if (answers.isGiven('extends')) return
  const fitting = shippedPresets().filter(({ recognize, name }) => recognize !== undefined && fits(recognize, name))
  const isDescribed = ['endpoints', 'onNodes', 'clientCommands', 'services'].some(key => answers.get(key) !== undefined)
  const specific = fitting.filter(({ base }) => base !== undefined)
  const best = specific.length > 0 ? specific : fitting
  for (const { name } of new Set([...best, ...fitting])) {
    const isEvident = best.every(preset => preset.name === name) && requiredVariables(keysOf(name)).length === 0
    const confirmed = await answers.asker?.confirm(`This looks like ${name}. Use its preset?`)
    if (confirmed ?? (isEvident && !isDescribed)) {
      say(`preset: ${name}`)
      answers.set('extends', name)
      return inheritPreset(answers)
    }
    if (!answers.asker) say(`This looks like ${name}. To use its preset, add --set extends=${name}`)
  }
}

/** Offers the presets of the programs that run on the nodes. A node that cannot list its processes shows none. */
export async function offerPresetOverSsh(answers: Answers, say: Say): Promise<void> {
  const { name, system, nodes } = answers.content
  const bare = { name, system, nodes, endpoints: { none: { command: ':' } } }
  const read = readTargetContent(bare)
  if ('mistakes' in read) return
  const access = accessTo(read.value)
  using limit = limited(trialLimitMs)
  const lists = await Promise.allSettled(
    read.value.nodes
      .filter(node => !lacksShell(read.value, node.name))
      .map(async node => shellOn(access, node.name).run('ps -A -o args=', { signal: limit.signal })),
  )
  await access.close()
  const programs = lists.flatMap(list => (list.status === 'fulfilled' ? programsIn(list.value.stdout) : []))
  // A preset that needs more nodes would make the file invalid after the last question.
  const fits = (recognize: string, preset: string): boolean => {
    if (!programs.some(program => new RegExp(recognize, 'i').test(program))) return false
    const env = Object.fromEntries(requiredVariables(keysOf(preset)).map(variable => [variable.name, 'unknown']))
    return 'value' in readTargetContent({ ...bare, extends: preset, onNodes: { env } })
  }
  await offerPreset(answers, fits, say)
}

/** Each process's program, or its script if that is an interpreter. Other arguments may name any software. */
export function programsIn(processes: string): string[] {
  return processes.split('\n').flatMap(line => {
    const [program = '', ...words] = line.trim().split(/\s+/)
    const interprets = /(?:^|\/)(?:python|perl|ruby|node)[\d.]*$/.test(program)
    return (interprets ? words.find(word => !word.startsWith('-')) : program) || []
  })
}

/** `system` and `extends` as the file at `path` needs them. A path in a flag starts at the current folder. */
export function softwareKeys(answers: Answers, system: string, path: string): { system?: string; extends?: string } {
  const preset = answers.get('extends')
  if (typeof preset !== 'string') return { system }
  const isRelative = isPresetFile(preset) && !isAbsolute(preset) && !preset.startsWith('~')
  return {
    ...(answers.inherited.system !== system && { system }),
    extends: isRelative ? relative(dirname(path), preset).replace(/^(?!\.\.\/)/, './') : preset,
  }
}
