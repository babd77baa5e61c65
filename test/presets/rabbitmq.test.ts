// The RabbitMQ preset accepts only the answer `ok`, and keeps names out of its Erlang code.
import { expect, test } from 'vitest'
import { commandsOf } from './mocked-commands.ts'

const run = commandsOf('rabbitmq')

test.for([
  ['{ok, ok}', '0'],
  ['ok', '0'],
  ['{ok, not_running}', '1 {ok, not_running}'],
  ['', '1'],
] as const)('the answer "%s"', ([ANSWER, expected]) => {
  expect(run('healthCheck', 'evaluate() { echo "$ANSWER"; }', { ANSWER })).toBe(expected)
})

test("a queue's name is sent as bytes", () => {
  expect(run('isPrimary', 'evaluate() { echo "$1"; }', { RABBITMQ_QUEUE: '">>' })).toContain('Name = <<34,62,62>>,')
})
