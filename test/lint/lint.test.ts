// New Python and shell files pass the usual linters, and new Python type-checks. exempt.txt lists the older files.
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { missingPrograms } from '../../scripts/test-programs.ts'
import { filesIn, pyright, ruff, shellcheck, type Finding, type Language, type Linter } from './linters.ts'

const project = resolve(import.meta.dirname, '../..')
const exempt = readFileSync(join(import.meta.dirname, 'exempt.txt'), 'utf8')
  .split('\n')
  .filter(line => line !== '' && !line.startsWith('#'))

interface Case {
  name: string
  lint: Linter
  language: Language
  programs: string[]
  extension: string
  shebang: string
  good: string
  bad: string
  rule: string
}

const python = {
  language: 'python',
  programs: [] as string[],
  extension: '.py',
  shebang: '#!/usr/bin/python3 -EsS',
  good: 'count: int = 1',
} as const

const cases: Case[] = [
  { ...python, name: 'ruff', lint: ruff, bad: 'import os', rule: 'F401' },
  { ...python, name: 'pyright', lint: pyright, bad: 'count: int = "one"', rule: 'reportAssignmentType' },
  {
    name: 'shellcheck',
    lint: shellcheck,
    language: 'shell',
    programs: ['shellcheck'],
    extension: '.sh',
    shebang: '#!/usr/bin/env bash',
    good: 'echo "$1"',
    bad: 'echo $1',
    rule: 'SC2086',
  },
]

describe.each(cases)('$name', ({ lint, language, programs, extension, shebang, good, bad, rule }) => {
  const missing = missingPrograms(programs)
  const lintNewFiles = (root: string, older: string[]): Finding[] =>
    lint(
      root,
      filesIn(root, language).filter(file => !older.includes(file)),
    )

  test("finds nothing in the project's new files", ({ skip }) => {
    skip(missing !== undefined, missing)
    expect(lintNewFiles(project, exempt)).toEqual([])
  })

  test('fails a bad new file, with or without an extension, and leaves an exempt one alone', ({ skip }) => {
    skip(missing !== undefined, missing)
    const root = realpathSync(mkdtempSync(join(tmpdir(), 'haywire-test-')))
    onTestFinished(() => rmSync(root, { recursive: true }))
    const files = { [`bad${extension}`]: bad, '.ci/bin/bad': bad, [`good${extension}`]: good, [`old${extension}`]: bad }
    for (const [file, code] of Object.entries(files)) {
      mkdirSync(dirname(join(root, file)), { recursive: true })
      writeFileSync(join(root, file), `${shebang}\n${code}\n`)
    }
    const found = lintNewFiles(root, [`old${extension}`]).map(({ file, line, rule }) => `${file}:${line} ${rule}`)
    expect(found.sort()).toEqual([`.ci/bin/bad:2 ${rule}`, `bad${extension}:2 ${rule}`])
  })
})

test('exempt.txt names only Python and shell files that exist', () => {
  const existing = [...filesIn(project, 'python'), ...filesIn(project, 'shell')]
  expect(exempt.filter(file => !existing.includes(file))).toEqual([])
})
