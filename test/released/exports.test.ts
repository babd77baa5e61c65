// Every library path of every release can still be imported, with its values.
import { globSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { entryPoints, releasedPaths } from '../../app/catalogue/library-paths.ts'
import { haStop } from '../../harness/systems/ssm/faults/ha-stop.ts'
import { writeForwarding } from '../../scripts/write-forwarding.ts'
import { releasedExports, withValues } from './exports.ts'

const root = resolve(import.meta.dirname, '../..')
const folder = mkdtempSync(join(tmpdir(), 'haywire-exports-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(path: string, text: string): string {
  const file = join(folder, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
  return file
}

test('every path exports its released values, and no others', async () => {
  for (const [path, { values }] of withValues) {
    const found = await import(`haywire/${path}`).then(Object.keys, error => [error.message])
    expect.soft(new Set(found), `haywire/${path}`).toEqual(new Set(values))
  }
})

test('the table forwards only released names', () => {
  const unreleased = releasedExports.flatMap(([path, names]) =>
    ['values', 'types']
      .flatMap(kind => Object.keys(releasedPaths[path][kind] ?? {}).filter(name => !names[kind].includes(name)))
      .map(name => `${path}: ${name}`),
  )
  expect(unreleased).toEqual([])
})

test('the table lists exactly the released paths', () => {
  expect(Object.keys(releasedPaths).toSorted()).toEqual(releasedExports.map(([path]) => path).toSorted())
})

test('the package publishes only those paths', async () => {
  write('dist/harness/later.d.ts', 'export {}')
  await writeForwarding(join(folder, 'dist'))
  expect(globSync('**/*.js', { cwd: join(folder, 'dist/forwarding') }).toSorted()).toEqual(
    releasedExports.map(([path]) => `${path}.js`).toSorted(),
  )
})

test.each(['haywire/history/stored-ids', 'haywire/history/stored-ids.ts', 'haywire/../app/exit', 'haywire/fautls'])(
  '%s is refused, with the entry points to use instead',
  async specifier => {
    await expect(import(specifier)).rejects.toThrow(
      `${specifier} is not part of Haywire's API. Import from one of: haywire, haywire/faults, haywire/checks,`,
    )
  },
)

test.each(Object.entries({ ...entryPoints, 'haywire/vitest': '../app/vitest/index' }))(
  '%s is the running module, so it can gain exports',
  async (specifier, path) => {
    expect(await import(specifier)).toBe(await import(join(root, 'harness', `${path}.ts`)))
  },
)

symlinkSync(join(root, 'harness'), join(folder, 'harness'))

test.each([
  ['without an extension', 'haywire/faults/ha-stop'],
  ['with .ts', 'haywire/faults/ha-stop.ts'],
  ['with .js', 'haywire/faults/ha-stop.js'],
  ['by a relative path', relative(folder, join(root, 'harness/faults/ha-stop.ts'))],
  ['through a link to harness/', './harness/faults/ha-stop.ts'],
])("a user's file gets the running module from a released path %s", async (how, specifier) => {
  const file = write(`${how.replaceAll(/\W/g, '-')}.ts`, `export { haStop } from '${specifier}'`)
  expect((await import(pathToFileURL(file).href)).haStop).toBe(haStop)
})

test("a user's own folder named harness is left alone", async () => {
  write('own/harness/faults/ha-stop.ts', "export const haStop = 'their own'")
  const file = write('own/scenario.ts', "export { haStop } from './harness/faults/ha-stop.ts'")
  expect((await import(pathToFileURL(file).href)).haStop).toBe('their own')
})
