// haywire parse: JSON on stdout, or nothing there and one line on stderr.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ExitError, exitCodes } from '../../../app/exit.ts'
import { parserOf } from '../../../app/cli/parse.ts'

const main = join(import.meta.dirname, '../../../app/cli/main.ts')
const stopped = readFileSync(
  join(import.meta.dirname, '../../harness/systems/ssm/parse/transcripts/stopped-8-202105.txt'),
)

// Each is a process of its own, which loads the whole command: a second or two on a busy machine.
test('prints JSON for valid input, and nothing for invalid input', { timeout: 60_000 }, () => {
  const understood = haywire(stopped)
  expect({ ...understood, stdout: JSON.parse(understood.stdout) }).toEqual({
    code: 0,
    stdout: {
      cluster: 'stopped',
      pcsd: {},
      daemons: {},
      failedActions: [],
      replication: { role: 'down', peer: null, toStandby: [], replayLocation: null },
    },
    stderr: '',
  })
  const latin1 = Buffer.concat([Buffer.from('\xc4\xd6\n', 'latin1'), stopped, Buffer.from('\xe4\n', 'latin1')])
  expect(haywire(latin1)).toEqual({
    code: 1,
    stdout: '',
    stderr: 'not understood: line 11: "\ufffd" contains unprintable characters\n',
  })
  expect(haywire(Buffer.of())).toEqual({
    code: 1,
    stdout: '',
    stderr: 'not understood: line 1: the transcript ends before a heading of ha_status\n',
  })
})

test('an unknown system or command is a usage error that lists the supported ones', () => {
  const known = `  ssm ha_status
  ssm ha_cluster_stop
  ssm ha_cluster_start
  ssm ha_teardown
  zstack status
  zstack status-conf
  zstack migrate
  zstack install
  zstack uninstall
  zstack check-config
  zstack export-config
  zstack config-sample
  zstack reset-MNVM-password
  zstack version
  expressway log
  expressway xstatus
  expressway xconfiguration`
  expect(() => parserOf('sms', 'ha_status')).toThrow(
    new ExitError(exitCodes.usage, `unknown system "sms"; supported commands:\n${known}`),
  )
  expect(() => parserOf('constructor', 'ha_status')).toThrow(
    new ExitError(exitCodes.usage, `unknown system "constructor"; supported commands:\n${known}`),
  )
  expect(() => parserOf('ssm', 'toString')).toThrow(
    new ExitError(exitCodes.usage, `unknown command "toString" of ssm; supported commands:\n${known}`),
  )
})

test('names ignore letter case and the kind of dash', () => {
  expect(parserOf('Expressway', 'xStatus')).toBe(parserOf('expressway', 'xstatus'))
  expect(parserOf('zstack', 'reset-MNVM-password')).toBe(parserOf('ZStack', 'reset‐mnvm‐password'))
  expect(parserOf('zstack', 'status\u2013conf')).toBe(parserOf('zstack', 'status-conf'))
})

test('asks for --encoding if the encoding affects the result', { timeout: 60_000 }, () => {
  // 错误, and é, as Windows writes them in China and in the West.
  const refusal = Buffer.from('\xb4\xed\xce\xf3:Requested operation is not valid\n', 'latin1')
  expect(JSON.parse(haywire(refusal, 'zstack', 'migrate').stdout)).toEqual({
    refused: 'Requested operation is not valid',
  })
  const name = Buffer.from('*s SystemUnit: /\n  Name: "caf\xe9"\n*s/end\n', 'latin1')
  expect(haywire(name, 'expressway', 'xstatus')).toEqual({
    code: 1,
    stdout: '',
    stderr:
      'not understood: line 2: the file is not in UTF-8: name its encoding with --encoding (gb18030, windows-1252)\n',
  })
  expect(JSON.parse(haywire(name, 'expressway', 'xstatus', '--encoding', 'windows-1252').stdout)).toEqual({
    SystemUnit: { Name: 'café' },
  })
  expect(haywire(name, 'expressway', 'xstatus', '--encoding', 'klingon')).toMatchObject({ code: 2, stdout: '' })
})

test('a transcript that is too large is refused before it is read to its end', { timeout: 60_000 }, () => {
  expect(haywire(Buffer.alloc(33 * 1024 * 1024, `${'.'.repeat(1023)}\n`))).toEqual({
    code: 1,
    stdout: '',
    stderr: expect.stringMatching(
      /^not understood: line 32[78]\d\d: the input is larger than 32 MB: pass only the relevant part\n$/,
    ),
  })
})

function haywire(input: Buffer, ...args: string[]): { code: number | null; stdout: string; stderr: string } {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [main, 'parse', ...(args.length > 0 ? args : ['ssm', 'ha_status'])],
    {
      input,
      encoding: 'utf8',
    },
  )
  return { code: status, stdout, stderr }
}
