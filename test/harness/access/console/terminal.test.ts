// A terminal answers the queries of a login, but not those in a command's output.
import { PassThrough } from 'node:stream'
import { expect, test } from 'vitest'
import { Terminal } from '../../../../harness/access/console/terminal.ts'
import { untilEnd } from '../../../until-end.ts'

test('queries are answered until the first command', async () => {
  const typed: string[] = []
  const write = (bytes: Buffer): number => typed.push(String(bytes))
  const channel = Object.assign(new PassThrough(), { stderr: new PassThrough(), write })
  const terminal = new Terminal(channel as never, 'admin@node')
  const ask = (): Promise<unknown> => {
    channel.emit('data', Buffer.from('\u001B[6n\u001B[c'))
    return terminal.when(() => ({ afterMs: 0, act: () => true }), untilEnd())
  }
  await ask()
  terminal.type('show log\r', { isCommand: true })
  await ask()
  expect(typed).toEqual(['\u001B[1;1R', '\u001B[?1;2c', 'show log\r'])
})
