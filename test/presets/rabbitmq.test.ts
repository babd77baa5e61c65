// The RabbitMQ preset accepts only the answer `ok`, and keeps names out of its Erlang code.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { presetCalled } from './commands.ts'
import { commandsOf } from './mocked-commands.ts'

const run = commandsOf('rabbitmq')

const running = 'up and running\nname rabbit at port 25672'

test.for([
  ['{ok, ok}', running, '0'],
  ['ok', running, '0'],
  ['{ok, {no, not_running}}', running, '1 {ok, {no, not_running}}'],
  ['{no,not_running}', running, '1 {no,not_running}'],
  ['{error, timeout}', running, '125 {error, timeout}'],
  ['', running, '125'],
  ['', 'epmd: not found', '125'],
  ['', 'up and running\nname other at port 1', '1'],
  ['', 'epmd: Cannot connect to local epmd', '1'],
] as const)('the answer "%s", if the port mapper says %j', ([ANSWER, NAMES, expected]) => {
  const mocks = 'evaluate() { echo "$ANSWER"; }; epmd() { echo "$NAMES"; }'
  for (const key of ['isPrimary', 'healthCheck']) expect(run(key, mocks, { ANSWER, NAMES })).toBe(expected)
})

test.for([
  ['', 'guest guest'],
  ['RABBITMQ_DEFAULT_USER=a RABBITMQ_DEFAULT_PASS=b RABBITMQ_CONFIG_FILES=.', 'a b'],
  ['RABBITMQ_USERNAME=a RABBITMQ_PASSWORD_FILE=password', 'a sesame'],
  ['BITNAMI_APP_NAME=rabbitmq', 'user bitnami'],
  ['RABBITMQ_CONFIG_FILES=.', 'operator a=#b'],
])('with "%s" the login is %s', ([variables, login]) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  writeFileSync(join(folder.path, 'password'), 'sesame\n')
  const settings = "default_user = operator\ndefault_user_tags.administrator = true\ndefault_pass = 'a=#b' \n"
  writeFileSync(join(folder.path, '11-default_user.conf'), settings)
  const preset = presetCalled('rabbitmq')
  const script = `cd ${folder.path}; ${variables}\neval "$RABBITMQ_LOGIN"; echo "$user $password"`
  expect(preset.run(script, preset.clientCommands.env).stdout).toBe(`${login}\n`)
})

test("a queue's name is sent as bytes", () => {
  expect(run('isPrimary', 'evaluate() { echo "$1"; }', { RABBITMQ_QUEUE: '">>' })).toContain('Name = <<34,62,62>>,')
})

test.for([
  ['is silent', 28, 1],
  ['answers', 1, 125],
])('the endpoint, if Erlang lets no tool in and the AMQP port %s', ([, curl, expected]) => {
  const preset = presetCalled('rabbitmq')
  const mocks = `timeout() { return 124; }; curl() { return ${curl}; }`
  expect(preset.run(`${mocks}\n${preset.endpoints.leader?.command}`).status).toBe(expected)
})
