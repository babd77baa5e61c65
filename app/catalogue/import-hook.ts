// Importing this file lets scenarios import `haywire` and its paths from any folder, with or without a node_modules.
// They get the modules that are running them, never a second copy or a stale build.
import { existsSync, realpathSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { codeEnding } from '../../harness/host/code-ending.ts'
import { projectRoot } from '../project.ts'
import { entryPoints, forwardingModule, releasedPaths } from './library-paths.ts'

const library = join(projectRoot, 'harness')
/** Followed by a released path, it is the URL of a forwarding module, which exists only in memory. */
const forwarded = `${pathToFileURL(library).href}/compat/forwarded${codeEnding}?`
/** Haywire's own code uses today's paths and names. scenarios/ is not listed, since users add their files there. */
const ownFolders = ['app', 'bench', 'containers', 'harness', 'reports', 'scripts', 'test'].map(
  folder => `${pathToFileURL(join(projectRoot, folder)).href}/`,
)
/** Scenarios have no use for `haywire/vitest`, but a user's tests may load it after this hook is registered. */
const importable: Readonly<Record<string, string>> = { ...entryPoints, 'haywire/vitest': '../app/vitest/index' }

registerHooks({
  resolve(specifier, context, next) {
    const path = byPackageName(specifier) ?? byFilePath(specifier, context.parentURL)
    if (path !== undefined)
      return Object.hasOwn(releasedPaths, path) && !Object.hasOwn(importable, specifier)
        ? { url: forwarded + path, format: 'module', shortCircuit: true }
        : next(urlOf(path), context)
    const found = next(specifier, context)
    // A scenario is an ES module, whatever `type` the package.json beside it has.
    const isTypeScript = found.url.startsWith('file:') && new URL(found.url).pathname.endsWith('.ts')
    return isTypeScript ? { ...found, format: 'module-typescript' } : found
  },
  load(url, context, next) {
    if (!url.startsWith(forwarded)) return next(url, context)
    const source = forwardingModule(url.slice(forwarded.length), { specifierOf: urlOf, withTypes: false })
    return { format: 'module', source, shortCircuit: true }
  },
})

/** The library path of `haywire/faults` or `haywire/faults/power-off`. Throws for a path that is not public. */
function byPackageName(specifier: string): string | undefined {
  if (Object.hasOwn(importable, specifier)) return importable[specifier]
  const path = specifier === 'haywire/package.json' ? undefined : /^haywire\/(.+?)(?:\.[jt]s)?$/.exec(specifier)?.[1]
  if (path === undefined || Object.hasOwn(releasedPaths, path)) return path
  throw new Error(
    `${specifier} is not part of Haywire's API. Import from one of: ${Object.keys(importable).join(', ')}`,
  )
}

/** The library path of `../../harness/faults/node/power-off.ts` in a user's file, as the first releases had it written. */
function byFilePath(specifier: string, importer = ''): string | undefined {
  if (!/^(?:\.{0,2}\/|file:)/.test(specifier) || !importer.startsWith('file:')) return undefined
  if (ownFolders.some(folder => importer.startsWith(folder))) return undefined
  const [, folder, path] = /^(.*\/harness)\/(.+)\.[jt]s$/.exec(fileURLToPath(new URL(specifier, importer))) ?? []
  return folder !== undefined && existsSync(folder) && realpathSync(folder) === library ? path : undefined
}

function urlOf(path: string): string {
  return pathToFileURL(join(library, path + codeEnding)).href
}
