// Writes the command that heals what a command in a container has left.
import { statSync } from 'node:fs'
import { normalize } from 'node:path'
import { haywireLine } from '../../run/rerun-command.ts'
import { typedValue } from '../typed-value.ts'
import type { Inputs } from './inputs.ts'

/** `options` are those of `haywire container`: healing needs the same secrets, image and engine. */
export function healHint({ words, project }: Inputs, options: Record<string, string | string[]>): string {
  const flags = Object.entries(options).flatMap(([name, given]) => [given].flat().flatMap(one => [`--${name}`, one]))
  const isFile = (word: string): boolean => {
    const source = project.get(normalize(word))
    return source !== undefined && statSync(source, { throwIfNoEntry: false })?.isFile() === true
  }
  // Only `run` takes its target as an option. A twin has no file, and is healed without one.
  const target = (words[0] === 'run' ? [typedValue(words, 'target') ?? ''] : words.slice(1)).find(isFile)
  return haywireLine(['container', ...flags, 'heal', ...(target === undefined ? [] : [target])])
}
