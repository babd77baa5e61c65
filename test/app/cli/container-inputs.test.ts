// What `haywire container` sends to the engine, what it copies back, and what it refuses.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { healHint } from '../../../app/cli/container/heal-hint.ts'
import { inputsOf, type Inputs } from '../../../app/cli/container/inputs.ts'
import { isOutput } from '../../../app/cli/container/outputs.ts'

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
  ['--out must not be the current folder', () => inputs(['explore', 'lab.yaml', '--out', folder])],
  ['--env takes only the name', () => inputs(['run'], { env: ['A=secret'] })],
  ['--env UNSET: that variable is not set', () => inputs(['run'], { env: ['UNSET'] })],
  ['there is no such file or folder', () => inputs(['run'], { copy: ['nothing'] })],
  ["Run it in a project's folder", () => inputs(['run'], {}, home)],
])('refused: %s', (message, attempt) => {
  expect(attempt).toThrow(message)
})

test.each([
  ['run --target lab.yaml --yes data', ['runs/third/run.json', 'runs/latest']],
  ['run --target . --out=./dat/', ['dat/run.json']],
  ['lab up data', ['target-one.yaml']],
  ['lab up data --out labs/one.yaml', ['labs/one.yaml']],
  ['target check ./lab.yaml', ['lab.yaml']],
  ['target new --node data', ['asked.yaml', 'asked-ca.pem']],
  ['target new --name lab --overwrite', ['lab.yaml']],
  ['target new labs/one.yml', ['labs/one.yml', 'labs/one-ca.pem']],
])("`%s` copies back %j, and no node's data", (command, outputs) => {
  const changed = [...outputs, 'data/wal', 'data/new.yaml', 'data/root-ca.pem', 'dump.rdb', 'production.yaml']
  expect(changed.filter(path => isOutput(path, inputs(command.split(' '))))).toEqual(outputs)
})

test('a report next to its run is copied back', () => {
  expect(isOutput('night-book/report.pdf', inputs(['acceptance-report', 'night']))).toBe(true)
})

test.each([
  ['run production.yaml --target=lab.yaml', 'heal lab.yaml'],
  ['explore ./lab.yaml', 'heal ./lab.yaml'],
  ['run --target keepalived', 'heal'],
])('after `%s`, the hint is `%s` with the same options', (command, heal) => {
  expect(healHint(inputs(command.split(' ')), { env: ['MORE'], copy: ['../my key'], image: 'own' })).toBe(
    `npx haywire container --env MORE --copy '../my key' --image own ${heal}`,
  )
})
