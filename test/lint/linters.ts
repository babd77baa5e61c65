// Finds the project's Python and shell files, and runs ruff, pyright and shellcheck on them.
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { extname, join, relative } from 'node:path'
import { PositionEncoding, Workspace, type Diagnostic } from '@astral-sh/ruff-wasm-nodejs'

export type Language = 'python' | 'shell'

export interface Finding {
  /** Relative to the folder that was searched. */
  file: string
  line: number
  rule: string
  message: string
}

/** Checks `files`, which are relative to `root`. */
export type Linter = (root: string, files: string[]) => Finding[]

const notOurs = ['.git', 'node_modules', 'dist', 'runs']
const languageByExtension: Record<string, Language> = { '.py': 'python', '.sh': 'shell', '.bash': 'shell' }

/** The files of one language below `root`, recognized by their extension or else by their shebang. */
export function filesIn(root: string, language: Language): string[] {
  return readdirSync(root, { withFileTypes: true })
    .filter(({ name }) => !notOurs.includes(name))
    .flatMap(entry =>
      entry.isDirectory() ? readdirSync(join(root, entry.name), { withFileTypes: true, recursive: true }) : entry,
    )
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter(path => languageOf(path) === language)
    .map(path => relative(root, path))
    .sort()
}

/** Applies the rules of pycodestyle, Pyflakes and bugbear. */
export const ruff: Linter = (root, files) => {
  const settings = { 'line-length': 120, lint: { select: ['E', 'W', 'F', 'B'] } }
  using workspace = new Workspace(settings, PositionEncoding.Utf16)
  return files.flatMap(file =>
    (workspace.check(readFileSync(join(root, file), 'utf8')) as Diagnostic[]).map(
      ({ start_location: { row }, code, message }) => ({ file, line: row, rule: code ?? 'syntax', message }),
    ),
  )
}

export const pyright: Linter = (root, files) => {
  // Without arguments, it would check every file.
  if (files.length === 0) return []
  const program = createRequire(import.meta.url).resolve('pyright')
  const options = ['--outputjson', '--project', join(import.meta.dirname, 'pyrightconfig.json')]
  const { generalDiagnostics } = jsonFrom(root, process.execPath, [program, ...options, ...files]) as {
    generalDiagnostics: { file: string; range?: { start: { line: number } }; rule?: string; message: string }[]
  }
  return generalDiagnostics.map(({ file, range, rule = 'syntax', message }) => ({
    file: relative(root, file),
    line: (range?.start.line ?? 0) + 1,
    rule,
    message,
  }))
}

export const shellcheck: Linter = (root, files) => {
  if (files.length === 0) return []
  const options = ['--format=json', '--norc', '--external-sources', '--source-path=SCRIPTDIR']
  const found = jsonFrom(root, 'shellcheck', [...options, '--', ...files]) as (Finding & { code: number })[]
  return found.map(({ file, line, code, message }) => ({ file, line, rule: `SC${code}`, message }))
}

function languageOf(path: string): Language | undefined {
  const byExtension = languageByExtension[extname(path)]
  if (byExtension) return byExtension
  const shebang = /^#!.*/.exec(readFileSync(path).toString('latin1', 0, 200))?.[0] ?? ''
  if (/\bpython[\d.]*\b/.test(shebang)) return 'python'
  return /\b(?:ba|da|k)?sh\b/.test(shebang) ? 'shell' : undefined
}

/** Both programs exit 1 if they have findings, and with a higher code if they could not do their work. */
function jsonFrom(cwd: string, program: string, args: string[]): unknown {
  const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, encoding: 'utf8' })
  if (status !== 0 && status !== 1) throw new Error(`${program} exited ${status}: ${stderr}`, { cause: error })
  return JSON.parse(stdout)
}
