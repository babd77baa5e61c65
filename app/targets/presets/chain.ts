// Follows `extends` from a target file to its presets.
import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { isMap } from 'yaml'
import { z } from 'zod'
import { fileOf } from '../../../harness/host/read-secret.ts'
import { identityKeys } from '../../../harness/target/keys/common.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { documentContentOf, type Format } from '../../input/content.ts'
import { describeMistakes } from '../../input/mistakes.ts'
import { nearName } from '../../input/near.ts'
import { parseSource, readLimited, type YamlSource } from '../../input/source.ts'
import { shippedPaths } from './shipped.ts'

export interface Layer {
  path: string
  source: YamlSource
}

/** A file, then its presets. Each overrides those after it. */
export type Chain = [Layer, ...Layer[]]

const mostPresets = 8

const extendsFormat: Format = {
  schema: z.looseObject({ extends: identityKeys.extends }),
  aliases: { keys: [], values: [] },
  kindOf: () => 'name',
}

/** `above` are the files that led to this one. Throws ExitError 2. */
export function chainOf(layer: Layer, above: string[] = []): Chain {
  const content = documentContentOf(layer.source, extendsFormat)
  const refuse = (what: string, key = 'extends'): never => {
    const mistake = describeMistakes([{ path: [key], what }], content)
    const kind = above.length > 0 ? 'preset' : 'target file'
    throw new ExitError(exitCodes.usage, `${layer.path} is not a valid ${kind}:\n${mistake}`)
  }
  const keys = Object(content.value) as { extends?: unknown }
  if (keys.extends === undefined) {
    // Otherwise the only message would be that `system` is missing.
    const typo = Object.keys(keys).find(key => !key.startsWith('x-') && nearName(key.slice(0, 100), ['extends']))
    return typo === undefined ? [layer] : refuse('unknown key; did you mean extends?', typo)
  }
  const files = [...above, layer.path]
  const presets = [keys.extends]
    .flat()
    .toReversed()
    .flatMap(written => {
      const path = presetPath(written, dirname(layer.path), refuse)
      if (files.some(file => existsSync(file) && realpathSync(file) === realpathSync(path)))
        refuse(`the files extend each other in a cycle: ${[...files, path].join(' → ')}`)
      if (files.length > mostPresets) refuse(`a chain may have at most ${mostPresets} presets`)
      const source = parseSource(readLimited(path), path)
      if (!isMap(source.document.contents)) refuse(`${path} has no keys`)
      return chainOf({ path, source }, files)
    })
  if (presets.length === 0) refuse('needs at least one preset')
  // A preset that two others extend must override neither.
  return [layer, ...presets.filter((preset, at) => presets.findLastIndex(({ path }) => path === preset.path) === at)]
}

/** Whether a value of `extends` is a path, and not the name of a shipped preset. */
export function isPresetFile(written: string): boolean {
  return /[/\\]|\.(?:ya?ml|json)$/i.test(written)
}

function presetPath(written: unknown, folder: string, refuse: (what: string) => never): string {
  if (typeof written !== 'string' || written === '' || written.includes('://'))
    return refuse('must be the name of a preset, or the path of a file: ./product.yaml')
  if (isPresetFile(written)) {
    const path = resolve(folder, fileOf(written.replaceAll('\\', '/')))
    return existsSync(path) && statSync(path).isFile() ? path : refuse(`${path} is not a file`)
  }
  const shipped = shippedPaths()
  const preset = shipped.get(written.toLowerCase())
  if (preset) return preset
  const names = [...shipped.keys()]
  const own = `./${written}.yaml`
  const near = nearName(written.slice(0, 100), names) ?? (existsSync(resolve(folder, own)) ? own : undefined)
  const advice = near ? `did you mean ${near}?` : `give the path of a file, or one of: ${names.join(', ')}`
  return refuse(`there is no such preset; ${advice}`)
}
