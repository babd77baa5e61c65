// A flight record is converted to the run's clock, boot by boot, and lines torn by a power loss are skipped.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { RunClock } from '../../../harness/time/clock.ts'
import type { ClockOffset } from '../../../harness/probes/clock-offset.ts'
import { readFlightRecord, recorderScript } from '../../../harness/probes/flight-record.ts'
import { runFromStdin } from '../../../harness/probes/on-node.ts'
import { clocksInNs } from '../../../harness/python.ts'
import { expressway } from '../../../harness/systems/expressway/system.ts'
import { ssm } from '../../../harness/systems/ssm/system.ts'
import { zstack } from '../../../harness/systems/zstack/system.ts'
import { pathWith, python, pythons } from '../../python.ts'
import { until } from '../../until-end.ts'

const clock: RunClock = { startNs: 1_000_000_000n, startUtc: '2026-11-21T03:00:00Z' }
const value = { vip: true, web: true, role: 'primary', writable: true, quorate: true, members: 2 }
const line = (ns: number): string => `{"ns":${ns},"tookMs":2,"slipMs":0.1,"value":${JSON.stringify(value)}}\n`
const read = (text: string, clocks: Record<string, ClockOffset>): unknown =>
  readFlightRecord(text, { node: 'primary-node', clock, clockOf: boot => clocks[boot] })

test('on a shared clock', () => {
  expect(read(`\n{"boot":"one"}\n${line(1_100_000_000)}`, { one: { offsetNs: 0n, errorNs: 0n } })).toEqual([
    { t: 100, type: 'sample', probe: 'flight', node: 'primary-node', tookMs: 2, slipMs: 0.1, value },
  ])
})

test('on its own clock, which restarts at each boot, with the measurement error', () => {
  const text = `\n{"boot":"one"}\n${line(501_100_000_000)}\n{"boot":"two"}\n${line(7_000_000_000)}`
  const clocks = {
    one: { offsetNs: 500_000_000_000n, errorNs: 300_000n },
    two: { offsetNs: -30_000_000_000n, errorNs: 450_000n },
  }
  expect(read(text, clocks)).toEqual([
    {
      t: 100,
      type: 'sample',
      probe: 'flight',
      node: 'primary-node',
      tookMs: 2,
      slipMs: 0.1,
      value: { ...value, clockErrorMs: 0.3 },
    },
    {
      t: 36_000,
      type: 'sample',
      probe: 'flight',
      node: 'primary-node',
      tookMs: 2,
      slipMs: 0.1,
      value: { ...value, clockErrorMs: 0.45 },
    },
  ])
})

test('torn lines, other text and boots with an unknown clock are skipped', () => {
  const text = `\n{"boot":"one"}\n${line(1_100_000_000)}{"ns":1200000000,"to\n{"boot":"two"}\n{"ns":"soon","value":{}}\n[]\n${line(1_300_000_000)}{"boot":"unknown"}\n${line(1_400_000_000)}`
  const shared = { offsetNs: 0n, errorNs: 0n }
  expect(read(text, { one: shared, two: shared })).toMatchObject([{ t: 100 }, { t: 300 }])
})

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-flight-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

describe.each(pythons)('on a node that has $called', ({ program = '' }) => {
  test.skipIf(program === '').each([
    {
      system: ssm,
      ports: 'vip port',
      expected: { holds: false, vip: false, web: true, role: 'down', writable: false, quorate: null, members: null },
    },
    // A twin may be at work here.
    {
      system: zstack,
      ports: '',
      expected: {
        holds: expect.toBeOneOf([true, false, null]),
        copies: expect.any(Number),
        worked: expect.any(Number),
        begun: expect.any(Array),
        vms: expect.any(Object),
      },
    },
    { system: expressway, ports: 'port clusterPort', expected: { holds: null, web: true, peers: ['127.0.0.1'] } },
  ])(
    'the recorder of $system.name detaches itself, writes, and leaves nothing',
    async ({ system, ports, expected }) => {
      const server = createServer().listen(0, '127.0.0.1')
      await once(server, 'listening')
      const { port } = server.address() as AddressInfo
      const client = connect(port, '127.0.0.1')
      await once(client, 'connect')
      onTestFinished(() => {
        client.destroy()
        server.close()
      })
      const folder = join(temporaryFolder(), 'record')
      const own = Object.fromEntries(ports.split(' ').map(name => [name, name === 'vip' ? '192.0.2.1' : port]))
      const script = recorderScript(system.record.script)
      const started = execFileSync('sh', ['-c', runFromStdin(script, 'x.py', { ...own, folder, lifeS: 60 })], {
        input: script,
        // A node's root shell finds runuser, which is not on an ordinary user's PATH.
        env: { ...process.env, PATH: `${pathWith(temporaryFolder(), program)}:/usr/sbin:/sbin` },
      })
      const { pid, boot, ns } = JSON.parse(started.toString()) as { pid: number; boot: string; ns: number }
      onTestFinished(() => {
        if (existsSync(folder)) process.kill(pid, 'SIGKILL')
      })
      expect(Math.abs(ns / 1e9 - Number(process.hrtime.bigint()) / 1e9)).toBeLessThan(60)
      const lines = (): string[] => readFileSync(join(folder, 'flight.jsonl'), 'utf8').trim().split('\n')
      await until(() => existsSync(join(folder, 'flight.jsonl')) && lines().length > 3)
      const [first, ...more] = lines().map(line => JSON.parse(line) as { boot?: string; value: object })
      expect(first).toEqual({ boot })
      expect(more[1]?.value).toEqual(expected)
      process.kill(pid, 'SIGKILL')
      await until(() => !existsSync(folder))
    },
  )

  test.skipIf(program === '')(
    'a database that goes down right after the first sample is recorded as down, without a gap',
    async () => {
      const script = join(temporaryFolder(), 'recorder.py')
      writeFileSync(script, recorderScript(ssm.record.script))
      // The program answers once, and ends when it is asked again. Each sample waits for it, however slow the host is.
      const samples = `import json, sys
${clocksInNs}
recorder = {'__name__': 'recorder'}
exec(compile(open(sys.argv[1], 'rb').read(), sys.argv[1], 'exec'), recorder)
class Silent:
    def look(self, now): return None, None
recorder.update(PSQL=['sh', '-c', 'read question; echo "t|on"; read another'], Quorum=Silent)
recorder['PSQL_AGAIN_NS'] = recorder['DATABASE_SILENT_NS'] = 10**15
recorder['ANSWER_S'] = 3600
look = recorder['looker']({'vip': '10.0.0.12', 'port': 1})
values = [look(time.monotonic_ns()) for _ in range(11)]
print(json.dumps([value and value['role'] for value in values]))`
      expect(await python(samples, [script], null, program)).toEqual(['standby', ...Array(10).fill('down')])
    },
  )
})
