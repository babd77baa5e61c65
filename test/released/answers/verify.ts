// Shows that a release said yes to the healthy outputs of table.yaml, unless the table says that it refused one:
// node test/released/answers/verify.ts CHECKOUT COMMIT
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { $ } from 'zx/core'
import { startLab, table } from './lab.ts'

const [checkout = '', release] = process.argv.slice(2)
using lab = await startLab()
const file = join(lab.folder, 'target.yaml')
// A release without `number` would reject the whole file.
const entries = Object.entries(table).filter(([, { check, refused }]) => !(check?.number && refused === release))
const haywire = resolve(checkout, 'bin/haywire.mjs')
const mostChecks = 20
let printed = ''
for (let first = 0; first < entries.length; first += mostChecks) {
  const some = entries.slice(first, first + mostChecks)
  writeFileSync(file, lab.targetFor(some.map(([name, entry]) => [name, entry, entry.healthy])))
  printed += await $({ nothrow: true, quiet: true })`${process.execPath} ${haywire} target check ${file}`.text()
}

const wrong = entries.flatMap(([name, { refused }]) => {
  const line = new RegExp(String.raw`^\w+ +(?:checks|endpoints)\.${name}:.*`, 'm').exec(printed)?.[0]
  return line?.startsWith(refused === release ? 'FAILS' : 'works') ? [] : (line ?? `${name} was not read`)
})
console.log(
  [...wrong, `${entries.length - wrong.length} of ${entries.length} answers are as the table says`].join('\n'),
)
process.exitCode = wrong.length > 0 ? 1 : 0
