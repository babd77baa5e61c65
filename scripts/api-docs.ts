// `npm run api-docs`: generates the API pages and the tables of docs/reference from the code. With `--check` it writes
// nothing, and exits 1 if a page is out of date.
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { dirname } from 'node:path'
import { parseArgs } from 'node:util'
import { pagesWithTables } from './api-docs/tables.ts'

const { check } = parseArgs({ options: { check: { type: 'boolean' } } }).values

// TypeDoc needs the compiler API of TypeScript 6, which TypeScript 7 does not have.
registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier === 'typescript' ? 'typescript-for-typedoc' : specifier, context),
})
const { apiPages } = await import('./api-docs/api.ts')

const wanted = new Map([...(await pagesWithTables()), ...(await apiPages())])
const present = new Map(globSync('docs/reference/**/*.md').map(path => [path, readFileSync(path, 'utf8')]))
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
