// What `haywire container` sends to the engine, and what it refuses.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { inputsOf, type Inputs } from '../../../app/cli/container/inputs.ts'

const home = mkdtempSync(join(tmpdir(), 'haywire-test-'))
const folder = join(home, 'project')
afterAll(() => rmSync(home, { recursive: true }))
const files = {
  'lab.yaml': Buffer.from('\ufeffpassword: env:LAB\r\ntoken: env:UNSET\r\n', 'utf16le'),
  'production.yaml': 'password: env:PRODUCTION',
  'node_modules/pg/index.js': '',
  'runs/first/run.json': '',
  'runs/second/run.json': '',
  '../.ssh/config': '',
}
for (const [path, content] of Object.entries(files)) {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), content)
}
const environment = { LAB: 'a', PRODUCTION: 'b', MORE: 'c' }
const inputs = (words: string[], options = {}, from = folder): Inputs =>
  inputsOf(words, { env: [], copy: [], ...options }, { folder: from, home, environment })

test('only the variables of the named target are passed, however it was saved', () => {
  expect(inputs(['run', `--target=${folder}/lab.yaml`], { env: ['MORE'] })).toMatchObject({
    words: ['run', '--target=./lab.yaml'],
    variables: ['MORE', 'LAB'],
  })
})

test('earlier runs and files outside the project are copied only if they are named', () => {
  const { project, outside } = inputs(['report', 'runs/first'], { copy: ['../.ssh/config'] })
  expect([...project.keys()]).toEqual(['.', 'lab.yaml', 'production.yaml', 'runs/first', 'runs/first/run.json'])
  expect([...outside.keys()]).toEqual([`${home}/.ssh/config`, '/root/.ssh/config'])
})

test.each([
  ['../out is outside', () => inputs(['run', '--out', '../out'])],
  ['/elsewhere is outside', () => inputs(['run', '--out=/elsewhere'])],
  ['--env takes only the name', () => inputs(['run'], { env: ['A=secret'] })],
  ['--env UNSET: that variable is not set', () => inputs(['run'], { env: ['UNSET'] })],
  ['there is no such file or folder', () => inputs(['run'], { copy: ['nothing'] })],
  ["Run it in a project's folder", () => inputs(['run'], {}, home)],
])('refused: %s', (message, attempt) => {
  expect(attempt).toThrow(message)
})
