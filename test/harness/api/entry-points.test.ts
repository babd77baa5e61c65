// The public API changes only on purpose: a snapshot holds its names, and each of them is documented.
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, test } from 'vitest'
import { entryPoints } from '../../../app/catalogue/library-paths.ts'
import { releasedExports } from '../../released/exports.ts'

const root = resolve(import.meta.dirname, '../../..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')

/** The names in a module's `export { … } from` statements. Types are listed as `type Name`. */
function exportsOf(module: string): { name: string; file: string }[] {
  return [...read(`harness/${module}.ts`).matchAll(/^export (type )?\{([^}]*)\} from '(.*)'/gm)].flatMap(
    ([, type = '', names, path]) =>
      names
        .split(',')
        .filter(name => name.trim() !== '')
        .map(name => ({ name: type + name.trim(), file: join('harness', module, '..', path) })),
  )
}

describe.each(Object.entries(entryPoints))('%s', (specifier, module) => {
  const own = exportsOf(module)
  // The list of faults grows without a new snapshot. test/released/exports.test.ts notices if it loses a name.
  const exported = specifier === 'haywire/faults' ? [...own, ...exportsOf('faults/index')] : own
  const names = exported.map(({ name }) => name).toSorted()

  test('exports these names', async () => {
    expect(own.map(({ name }) => name).toSorted()).toMatchSnapshot()
    expect(Object.keys(await import(specifier)).toSorted()).toEqual(names.filter(name => !name.startsWith('type ')))
  })

  test('each export has a doc comment at its definition', () => {
    const undocumented = exported.filter(({ name, file }) => {
      const definition = `export (async )?(function|const|class|interface|type) ${name.replace('type ', '')}\\b`
      return !new RegExp(`\\*/\\n${definition}`).test(read(file))
    })
    expect(undocumented).toEqual([])
  })

  test('package.json and tsconfig.json lead to the same module', () => {
    const subpath = specifier.replace('haywire', '.')
    expect(JSON.parse(read('package.json')).exports[subpath]).toBe(`./dist/harness/${module}.js`)
    expect(JSON.parse(read('tsconfig.json')).compilerOptions.paths[specifier]).toEqual([`./harness/${module}.ts`])
  })

  test('hides no released path', () => {
    expect(releasedExports.map(([path]) => `haywire/${path}`)).not.toContain(specifier)
  })
})
