// The variables that a preset leaves to the target file: `onNodes.env.NAME: { required: WHAT }`.
import type { Mistake } from '../../input/content.ts'
import { isKeys, type Keys } from '../../input/layers.ts'
import { valueAt } from '../../input/mistakes.ts'

const envKey = ['onNodes', 'env']

/** Those that have no value yet. */
export function requiredVariables(keys: unknown): { name: string; meaning: string }[] {
  return Object.entries(envOf(keys)).flatMap(([name, value]) =>
    isKeys(value) && typeof value.required === 'string' ? { name, meaning: value.required } : [],
  )
}

/** A target that replaces every command with a variable need not set it. */
export function dropUnusedVariables(merged: Keys): void {
  const used: string[] = JSON.stringify(merged).match(/(?<=\$\{?)\w+/g) ?? []
  for (const { name } of requiredVariables(merged)) if (!used.includes(name)) delete envOf(merged)[name]
}

export function missingVariables(merged: unknown): Mistake[] {
  return requiredVariables(merged).map(({ name, meaning }) => ({
    path: [...envKey, name],
    what: `is missing; in the target file, set it to ${meaning}`,
  }))
}

function envOf(keys: unknown): Keys {
  const env = valueAt(keys, envKey)
  return isKeys(env) ? env : {}
}
