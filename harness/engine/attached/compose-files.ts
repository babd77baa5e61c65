// Gives Compose the files of a project. Compose 1 gets rewritten copies if it would refuse or misread the originals.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { isScalar, parseDocument, stringify, visit, type Scalar } from 'yaml'
import { anchorPaths, beyondCompose1, forCompose1 } from './compose-1.ts'

/** Disposing it deletes the copies. */
export interface ComposeFiles extends Disposable {
  options: string[]
  /** Compose's error output, with the user's own paths and advice that applies */
  explained(output: string): string
}

export class ComposeTooOld extends Error {}

interface Parsed {
  path: string
  content: Record<string, unknown>
  /** Compose 1 reads YAML 1.1, in which `no` is false and `22:22` is a number */
  asRead: Record<string, unknown>
  tags: string[]
}

const upgrade = 'Install Compose 2 or newer: https://docs.docker.com/compose/install/linux/'

/** `paths` are in one folder. Throws ComposeTooOld if they need what this Compose cannot do. */
export function composeFiles(command: [string, ...string[]], paths: string[]): ComposeFiles {
  const originals = { options: fileOptions(paths), explained: withAdvice, [Symbol.dispose]: () => undefined }
  // Compose 1 is never a plugin.
  const files = command.length === 1 ? paths.flatMap(parsed) : []
  if (files.length < paths.length) return originals
  const folder = dirname(paths[0] ?? '')
  const project = { folder, files: files.map(({ content }) => content) }
  const rewritten = files.map(file => ({ ...file, copy: forCompose1(file.content, project) }))
  const beyond = files.flatMap(({ content, tags }) => [...beyondCompose1(content), ...tags])
  const fits = beyond.length === 0 && rewritten.every(({ copy, asRead }) => isDeepStrictEqual(copy, asRead))
  if (fits || !isCompose1(command[0])) return originals

  beyond.push(...rewritten.flatMap(({ copy }) => anchorPaths(copy, folder)))
  if (beyond.length > 0)
    throw new ComposeTooOld(
      `${paths[0]} uses ${[...new Set(beyond)].join(', ')}, which Compose 1 cannot do. ${upgrade}`,
    )
  const copies = mkdtempSync(join(tmpdir(), 'haywire-compose-'))
  const copyOf = (path: string): string => join(copies, basename(path))
  for (const { path, copy } of rewritten)
    writeFileSync(copyOf(path), stringify(copy, { defaultStringType: 'QUOTE_DOUBLE', doubleQuotedAsJSON: true }))
  return {
    options: ['--project-directory', folder, ...fileOptions(paths.map(copyOf))],
    explained: output => withAdvice(output.replaceAll(copies, folder)),
    [Symbol.dispose]: () => rmSync(copies, { recursive: true, force: true }),
  }
}

/** Leaves out a file that is not valid YAML. */
export function contentsOf(paths: string[]): Parsed['content'][] {
  return paths.flatMap(parsed).map(({ content }) => content)
}

function fileOptions(paths: string[]): string[] {
  return paths.flatMap(path => ['--file', path])
}

/** Compose 1 blames a key that it does not know on the file's `version`. */
function withAdvice(output: string): string {
  if (!/The Compose file .*is invalid because|Invalid interpolation format for/.test(output)) return output
  const mistakes = output.replace(/\s*You might be seeing this error.*/s, '')
  return `${mistakes}\nThis is Compose 1, which lacks newer features. If the file is valid: ${upgrade}`
}

/** Empty if the file is not valid YAML, which Compose reports. */
function parsed(path: string): Parsed[] {
  try {
    const text = readFileSync(path, 'utf8')
    const options = { merge: true, uniqueKeys: false }
    const document = parseDocument(text, options)
    if (document.errors.length > 0) return []
    const tags: string[] = []
    visit(document, {
      Node(_, node) {
        if (node.tag?.startsWith('!')) tags.push(`\`${node.tag}\``)
        if (isScalar(node) && node.type === 'PLAIN' && !node.tag) node.value = valueOf(node)
      },
    })
    const content = Object(document.toJS({ maxAliasCount: -1 })) as Parsed['content']
    const asRead = Object(parseDocument(text, { ...options, version: '1.1' }).toJS({ maxAliasCount: -1 }))
    if (/^[23]/.test(typeof asRead.version === 'string' ? asRead.version : '')) delete asRead.version
    return [{ path, content, asRead, tags }]
  } catch {
    return []
  }
}

/** Unlike YAML 1.2, every Compose reads `022` as octal and `1_000` as a number. */
function valueOf({ value, source = '' }: Scalar): unknown {
  const digits = source.replaceAll('_', '')
  const read = /^\d[\d_]*$/.test(source) ? parseInt(digits, /^0[0-7]+$/.test(digits) ? 8 : 10) : value
  // A password may have more digits than a number keeps.
  return typeof read === 'number' && read > Number.MAX_SAFE_INTEGER ? source : read
}

function isCompose1(program: string): boolean {
  return String(spawnSync(program, ['version', '--short']).stdout).startsWith('1.')
}
