// Decides what goes into Haywire's container: the command's words, the variables and the files.
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { decoded } from '../../../harness/text/saved-text.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { parseSource, readLimited } from '../../input/source.ts'
import { chainOf } from '../../targets/presets/chain.ts'
import { shippedPresets } from '../../targets/presets/shipped.ts'
import { typedValue } from '../typed-value.ts'

export interface Inputs {
  /** with paths relative to the project */
  words: string[]
  /** only names, so that no value appears on a command line */
  variables: string[]
  /** path in the project → file or folder on this machine */
  project: Map<string, string>
  /** absolute path in the container → file or folder on this machine */
  outside: Map<string, string>
  /**
   * absolute path in the container → path in the project. These keep the project's original paths valid, as in `file:`
   * secrets and in the labels of a compose project that is already running.
   */
  links: Map<string, string>
}

interface Caller {
  /** the project */
  folder: string
  home: string
  environment: Record<string, string | undefined>
}

/** These are large, so they are copied only if the command or `--copy` names a path in them. */
const leftOut = ['.git', 'node_modules', 'runs']
const alwaysPassed = ['HAYWIRE_WEBHOOK', 'HAYWIRE_FLEET', 'HAYWIRE_SSH_CONFIG', 'CI', 'NO_COLOR', 'TERM', 'TZ']

/** Throws ExitError 2 for a path or a variable that cannot be passed. */
export function inputsOf(typed: string[], { env, copy }: { env: string[]; copy: string[] }, caller: Caller): Inputs {
  const { folder, home, environment } = caller
  if (below(folder, home) !== undefined)
    refuse(`\`container\` copies the current folder to the engine. Run it in a project's folder, not in ${folder}`)
  for (const name of env) {
    if (name.includes('=')) refuse('--env takes only the name of a variable, so that its value is on no command line')
    if (environment[name] === undefined) refuse(`--env ${name}: that variable is not set`)
  }
  const words = typed.map(word => withRelativePath(word, folder))
  if (below(folder, typedValue(words, 'out') ?? 'runs') === '.')
    refuse("--out must not be the current folder, because the nodes' data would be copied back with the results")
  const named = words.map(word => resolve(folder, valueOf(word))).filter(path => existsSync(path))
  const files = named.flatMap(targetFilesAt)
  const presets = files.flatMap(ownPresetsOf)
  for (const preset of presets) {
    if (below(folder, preset) === undefined)
      refuse(`the preset ${preset} is outside ${folder}, the folder that the container gets`)
    // It may be in node_modules, with the files that it refers to.
    named.push(dirname(preset), preset)
  }
  const variables = new Set([...alwaysPassed, ...env, ...[...files, ...presets].flatMap(variablesOf)])
  const project = new Map<string, string>()
  const outside = new Map<string, string>()
  for (const path of [folder, ...named, ...copy.map(path => resolve(folder, path))]) {
    if (!existsSync(path)) refuse(`--copy ${path}: there is no such file or folder`)
    for (const file of walk(path, path === folder || named.includes(path) ? leftOut : [])) {
      // A link that the user names is replaced by its target, which may not be copied otherwise.
      const source = file === path ? realpathSync(file) : file
      const inProject = below(folder, file)
      if (inProject !== undefined) project.set(inProject, source)
      else for (const place of placesOf(file, home)) outside.set(place, source)
    }
  }
  const links = new Map(
    readdirSync(folder).flatMap(name => placesOf(join(folder, name), home).map(place => [place, name])),
  )
  return { words, variables: [...variables].filter(name => environment[name] !== undefined), project, outside, links }
}

/** A file keeps its path. One in the user's home is also put in root's, which is ~ in the container. */
function placesOf(path: string, home: string): string[] {
  const inHome = below(home, path)
  return inHome === undefined ? [path] : [path, join('/root', inHome)]
}

function refuse(message: string): never {
  throw new ExitError(exitCodes.usage, message)
}

/** The path relative to the folder, or undefined if it is outside. */
function below(folder: string, path: string): string | undefined {
  const way = relative(folder, resolve(folder, path))
  return way.split('/')[0] === '..' ? undefined : way || '.'
}

const valueOf = (word: string): string => word.replace(/^--[\w-]+=/, '')

/** A run folder outside the project would be lost with the container, and with it the journal that healing needs. */
function withRelativePath(word: string, folder: string): string {
  const value = valueOf(word)
  const inside = below(folder, value) ?? refuse(`${value} is outside ${folder}, the folder that the container gets`)
  return isAbsolute(value) ? `${word.slice(0, -value.length)}./${inside}` : word
}

/** The file itself, or the target file of a cluster folder. */
function targetFilesAt(path: string): string[] {
  return [statSync(path).isDirectory() ? join(path, 'target.yaml') : path].filter(file => existsSync(file))
}

/** The image has the shipped presets. If the file is invalid, the command in the container says why. */
function ownPresetsOf(path: string): string[] {
  try {
    const [, ...presets] = chainOf({ path, source: parseSource(readLimited(path), path) }).map(layer => layer.path)
    return presets.filter(preset => !shippedPresets().some(shipped => shipped.path === preset))
  } catch (error) {
    if (error instanceof ExitError) return []
    throw error
  }
}

/** The variables that a file names as `env:NAME`. */
function variablesOf(file: string): string[] {
  return decoded(readFileSync(file))[0].match(/(?<=\benv:)\w+/g) ?? []
}

/** Lists files and folders. Only the first path is followed if it is a link. */
function walk(path: string, skipped: string[]): string[] {
  if (!statSync(path).isDirectory()) return [path]
  return [path].concat(
    readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !skipped.includes(name))
      .flatMap(entry => (entry.isDirectory() ? walk(join(path, entry.name), skipped) : join(path, entry.name))),
  )
}
