// Runs shellcheck on the shell programs in presets. `node test/lint/preset-programs.ts [PRESET...]` prints its findings.
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { renamedKeysAt } from '../../app/input/renamed.ts'
import { parseSource } from '../../app/input/source.ts'
import { textKindsOf } from '../../app/input/schema-facts.ts'
import { chainOf, type Layer } from '../../app/targets/presets/chain.ts'
import { shippedPaths } from '../../app/targets/presets/shipped.ts'
import { targetAliases } from '../../app/targets/target-file.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { shellcheck } from './linters.ts'

/** A string of a preset. */
interface Text {
  file: string
  path: string[]
  text: string
}

interface Line {
  place: string
  code: string
}

const kindOf = textKindsOf(systemOf({ system: 'described' }).targetSchema)

/** A command uses only some of the variables, functions and optional arguments of a library. */
const header = ['# shellcheck shell=sh disable=SC2034,SC2119,SC2120,SC2317,SC2329', ':']

/** Checks each command together with the libraries that it loads from `env` with `eval "$NAME"`. */
export function findingsInPreset(path: string): string[] {
  const [own, ...inherited] = chainOf({ path, source: parseSource(readFileSync(path), path) })
  const texts = [own, ...inherited].flatMap(textsOf)
  const programs = texts
    .filter(({ path }) => !path.includes('env') && kindOf(storedPath(path), false) === 'command')
    .map(command => linesOf(command, librariesFor(command, texts)))
    .filter(lines => lines.some(({ place }) => place.startsWith(`${basename(path)} `)))
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  for (const [index, lines] of programs.entries())
    writeFileSync(join(folder.path, String(index)), [...header, ...lines.map(({ code }) => code)].join('\n'))
  const findings = shellcheck(folder.path, Object.keys(programs)).map(({ file, line, rule, message }) => {
    const lines = programs[Number(file)] ?? []
    return `${(lines[line - header.length - 1] ?? lines.at(-1))?.place}: ${rule} ${message}`
  })
  return [...new Set(findings)]
}

function textsOf({ path: file, source }: Layer): Text[] {
  const below = (value: unknown, path: string[]): Text[] =>
    typeof value === 'string'
      ? [{ file: basename(file), path, text: value }]
      : Object.entries(Object(value) as object).flatMap(([key, inner]) => below(inner, [...path, key]))
  return below(source.document.toJS(), [])
}

/** The schema knows a renamed key by its old name. */
function storedPath(path: string[]): string[] {
  const stored: string[] = []
  for (const key of path) stored.push(renamedKeysAt(stored, targetAliases).find(({ name }) => name === key)?.old ?? key)
  return stored
}

/** Those of the command's own section come first. */
function librariesFor({ path: [top] }: Text, texts: Text[]): Text[] {
  const section = top === 'endpoints' ? 'clientCommands' : top
  const variables = texts.filter(({ path }) => path.at(-2) === 'env')
  return [section, 'onNodes'].flatMap(wanted => variables.filter(({ path }) => path[0] === wanted))
}

function linesOf({ file, path, text }: Text, libraries: Text[]): Line[] {
  return text.split('\n').flatMap((code, index) => {
    const loaded = [...code.matchAll(/eval "\$\{?(\w+)[-:}]*"/g)].flatMap(([, name]) => {
      const library = libraries.find(({ path }) => path.at(-1) === name)
      const others = libraries.filter(({ path }) => path.at(-1) !== name)
      return library ? linesOf(library, others) : []
    })
    return [...loaded, { place: `${file} ${path.join('.')}, line ${index + 1}`, code }]
  })
}

if (import.meta.main) {
  const shipped = shippedPaths()
  const asked = process.argv.length > 2 ? process.argv.slice(2) : [...shipped.keys()]
  const findings = new Set(asked.flatMap(name => findingsInPreset(shipped.get(name) ?? name)))
  for (const finding of findings) process.stdout.write(`${finding}\n`)
  process.exitCode = Math.min(findings.size, 1)
}
