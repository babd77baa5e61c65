// `npm run api-docs`: writes the API reference from the entry points in harness/api. With `--check` it writes nothing,
// and exits 1 if the reference is out of date.
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { dirname } from 'node:path'
import { parseArgs } from 'node:util'

const { check } = parseArgs({ options: { check: { type: 'boolean' } } }).values

// TypeDoc needs the compiler API of TypeScript 6, which TypeScript 7 does not have.
registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier === 'typescript' ? 'typescript-for-typedoc' : specifier, context),
})
const { referencePages } = await import('./api-docs/reference.ts')

const wanted = await referencePages()
const present = new Map(globSync(['docs/api.md', 'docs/api/*']).map(path => [path, readFileSync(path, 'utf8')]))
const stale = [...new Set([...wanted.keys(), ...present.keys()])].filter(path => wanted.get(path) !== present.get(path))

for (const path of stale) {
  const text = wanted.get(path)
  if (check) {
    process.stderr.write(`${path} is out of date. Run \`npm run api-docs\`.\n`)
    process.exitCode = 1
  } else if (text === undefined) rmSync(path)
  else {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    process.stdout.write(`wrote ${path}\n`)
  }
}
