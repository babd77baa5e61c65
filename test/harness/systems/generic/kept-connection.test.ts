// A kept connection acknowledges only what its command does, and is evidence about data but not about availability.
import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { allAttemptsOf, attemptsOf, ledgerOf } from '../../../../harness/checks/analysis/ledger.ts'
import type { OpEvent } from '../../../../harness/history/history.ts'
import { keptConnectionsOf } from '../../../../harness/systems/generic/kept-connection.ts'
import { records } from '../../../../harness/systems/generic/writes.ts'
import type { KeptConnection } from '../../../../harness/workload/workload.ts'
import { viewOf } from './literal.ts'

function connectionBy(writeEach: string): KeptConnection {
  const nodes = [{ name: 'a', addresses: { public: '192.0.2.1' } }]
  const [connection] = keptConnectionsOf({ nodes, onThisHost: { folder: tmpdir(), writeEach } }) as [KeptConnection]
  onTestFinished(() => connection.close())
  return connection
}

test('one process writes until it gives another answer than the name, and is then replaced', async () => {
  const connection = connectionBy('read -r name _; echo $name; read -r line; echo "$line $HAYWIRE_ADDRESS"; cat')
  expect(await connection.create('hw-1')).toEqual({ phase: 'ok' })
  expect(await connection.create('hw-2', "it's é")).toEqual({ phase: 'info', error: "hw-2 it's é 192.0.2.1" })
  expect(await connection.create('hw-3')).toEqual({ phase: 'ok' })
})

test('an exit acknowledges nothing, even with code 0', async () => {
  expect(await connectionBy('echo gone >&2').create('hw-1')).toEqual({
    phase: 'info',
    error: 'the command ended: gone',
  })
})

test('closing ends a stuck write', async () => {
  const connection = connectionBy('sleep 60')
  const answer = connection.create('hw-1')
  await connection.close()
  expect(await answer).toEqual({ phase: 'info', error: 'the command ended' })
})

test('its writes must be stored, but neither end an outage nor count as errors', () => {
  const write = (id: number, phase: OpEvent['phase']): OpEvent[] => {
    const operation = { type: 'op', id, client: 'records-25', f: 'write', value: `hw-${id}`, kept: true } as const
    return [
      { ...operation, t: id * 1000, phase: 'invoke' },
      { ...operation, t: id * 1000 + 5, phase },
    ]
  }
  const view = viewOf([], write(1, 'ok'), write(2, 'info'))
  expect(attemptsOf(view, records)).toEqual([])
  expect(allAttemptsOf(view, records).map(({ outcome }) => outcome)).toEqual(['ok', 'info'])
  expect([...ledgerOf(view, records).made.values()].map(({ acknowledged }) => acknowledged.length)).toEqual([1, 0])
})
