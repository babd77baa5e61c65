// The history records state-changing console commands: the node, and when each was entered and returned.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { AccessError, type Access, type Shell } from '../../../harness/access.ts'
import { tellingCommands } from '../../../harness/history/console-commands.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { runFiles } from '../../run-files.ts'

/** A console that knows two commands, and breaks off at every other one. */
const shell = {
  run: async (command: string) => {
    if (!['stop now', 'refuse'].includes(command)) throw new AccessError('broken', 'the connection was lost')
    return { code: command === 'refuse' ? 1 : 0, stdout: 'said', stderr: '', tookMs: 1 }
  },
} as unknown as Shell

test('arguments are not recorded, and a failed command is indeterminate', async () => {
  const { history, folder } = runFiles()
  const access = tellingCommands({ console: () => shell } as unknown as Access, history, ['stop', 'refuse', 'start'])
  expect((await access.console('a').run('stop now')).stdout).toBe('said')
  await access.console('b').run('refuse')
  await expect(access.console('a').run('start')).rejects.toThrow('the connection was lost')
  await expect(access.console('a').run('look')).rejects.toThrow('the connection was lost')
  expect(readHistory(join(folder, 'history.jsonl')).map(({ t: _, ...event }) => event)).toMatchInlineSnapshot(`
    [
      {
        "client": "console",
        "f": "command",
        "id": 1,
        "node": "a",
        "phase": "invoke",
        "type": "op",
        "value": "stop",
      },
      {
        "client": "console",
        "f": "command",
        "id": 1,
        "node": "a",
        "phase": "ok",
        "type": "op",
        "value": "stop",
      },
      {
        "client": "console",
        "f": "command",
        "id": 2,
        "node": "b",
        "phase": "invoke",
        "type": "op",
        "value": "refuse",
      },
      {
        "client": "console",
        "error": "exit code 1",
        "f": "command",
        "id": 2,
        "node": "b",
        "phase": "info",
        "type": "op",
        "value": "refuse",
      },
      {
        "client": "console",
        "f": "command",
        "id": 3,
        "node": "a",
        "phase": "invoke",
        "type": "op",
        "value": "start",
      },
      {
        "client": "console",
        "error": "the connection was lost",
        "f": "command",
        "id": 3,
        "node": "a",
        "phase": "info",
        "type": "op",
        "value": "start",
      },
    ]
  `)
})
