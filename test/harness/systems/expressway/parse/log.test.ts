// A peer's log keeps its names, values and order, however its lines were saved.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseLog } from '../../../../../harness/systems/expressway/parse/log.ts'

test('a record of the cluster database names no process, and two nodes', () => {
  expect(parseLog(recorded('peer-lost'))[0]).toEqual({
    time: '2020-08-12T14:57:43.353-05:00',
    host: 'expc01',
    process: '',
    fields: [
      ['UTCTime', '2020-08-12 19:57:43,353'],
      ['Module', 'developer.clusterdb.cdb'],
      ['Level', 'INFO'],
      ['Node', 'clusterdb@expc01.apolo.local'],
      ['PID', '<0.159.0>'],
      ['Detail', 'Processed mnesia_down event from accessible node'],
      ['Node', 'clusterdb@expc02.apolo.local'],
    ],
  })
})

test('the processes and the events of a lost peer, in their order', () => {
  const told = parseLog(recorded('peer-lost')).map(({ process, fields }) => {
    const said = Object.fromEntries(fields)
    return `${process}: ${said.Event ?? said.Detail}`
  })
  expect(told).toEqual([
    ': Processed mnesia_down event from accessible node',
    ': Inconsistent Database',
    ': Connecting database on mnesia running_partitioned_network event',
    ': Ready to perform node connection transaction',
    ': Running node connection transaction',
    ': Failed connecting to node',
    'alarm: Alarm Raised',
    'alarm: Alarm Raised',
    'tvcs: Sending RAS SCI SeqNum=52319 Retransmit=True',
    'tvcs: Sending RAS LRQ SeqNum=52320 Retransmit=True',
    'tvcs: Sending RAS LRQ SeqNum=52320 Retransmit=True',
    'tvcs: Sending RAS SCI SeqNum=52319 Retransmit=True',
    'tvcs: External Server Communications Failure',
    'tvcs: Sending RAS LRQ SeqNum=52320 Timeout=True',
    ': Triggering forced peer update of peers which failed DNS and queueing next run',
    'tvcs: Sending RAS SCI SeqNum=52319 Timeout=True',
  ])
})

test('a process within a process keeps its colon', () => {
  expect(parseLog(recorded('tls-enforced')).map(({ process }) => process)).toContain('httpd[15060]: web')
})

test('records that run on in the middle of a line, as copied from a document, are the same', () => {
  expect(parseLog(recorded('peer-lost-copied-from-a-document'))).toEqual(parseLog(recorded('peer-lost')))
})

test('quotes in a value, text between fields, a message, and lines without any field', () => {
  const head = '2017-09-22T13:56:02+00:00 vcsc'
  expect(
    parseLog(`~ # tail -f /var/log/messages
${head} tvcs: Detail="CPL: <proxy stop-on-busy="no" alias=""/> " Reason="To-Tag="
${head} tvcs: Thread="0x7f": no secure connection, iResult="-1"
${head} tvcs: Level="DEBUG":  Action="Sent"
 SIPMSG:
 |SIP/2.0 401 Unauthorized
 WWW-Authenticate: Digest realm="vcsc", qop="auth"
 |
${head} -- MARK --
~ #
`).map(({ process, fields }) => [process, ...fields]),
  ).toEqual([
    ['tvcs', ['Detail', 'CPL: <proxy stop-on-busy="no" alias=""/> '], ['Reason', 'To-Tag=']],
    ['tvcs', ['Thread', '0x7f'], ['', 'no secure connection'], ['iResult', '-1']],
    [
      'tvcs',
      ['Level', 'DEBUG'],
      ['Action', 'Sent'],
      ['SIPMSG', 'SIP/2.0 401 Unauthorized\nWWW-Authenticate: Digest realm="vcsc", qop="auth"'],
    ],
    ['-- MARK --'],
  ])
})

test.each(['System Configurat', 'User="admin" ', 'User="admin" Lev', 'httpd[150', '2020-08-12 20:13:2'])(
  'a log that was cut off after %s is refused',
  end => {
    const log = recorded('tls-enforced')
    expect(() => parseLog(log.slice(0, log.indexOf(end) + end.length))).toThrow(
      /^not understood: line \d: the transcript ends in the record "2020-08-12T15:13:24/,
    )
  },
)

test('a value that is not closed is refused', () => {
  expect(() =>
    parseLog(recorded('tls-enforced').replace('"Permissive', 'Permissive').replace('Changed"', 'Changed')),
  ).toThrow('not understood: line 2: a value is not closed: ')
})

test("another command's output is refused", () => {
  expect(() => parseLog('*s Alternates: /\n*s/end\nOK\n')).toThrow(
    'not understood: line 1: expected records that begin with a time and a host: there is none',
  )
})

function recorded(name) {
  return readFileSync(join(import.meta.dirname, 'transcripts', `${name}.txt`), 'utf8')
}

const records = [
  '2025-02-03T08:15:20+00:00 expc01 tvcs: UTCTime="2025-02-03 08:15:20,417" Detail="TCP Connecting"',
  '2025-02-03T08:15:21+00:00 expc02 tvcs: UTCTime="2025-02-03 08:15:21,002" Detail="TCP Connected"',
]
const plain = parseLog(`${records.join('\n')}\n`)

test.each([
  ['grep in two files', ['expc01.log:', 'expc02.log:']],
  ['grep -n', ['logs/expc01.log:7:', 'logs/expc02.log:12:']],
  ['grep -n in one file', ['7:', '1200:']],
  ['findstr', [String.raw`C:\logs\expc01.log:`, String.raw`C:\logs\expc02.log:`]],
  ['an editor’s list of results', ['\tLine 7: ', '\tLine 3407: ']],
  ['the same in German', ['  Zeile 7: ', '  Zeile 3407: ']],
  ['cat -n', ['     7\t', '  3407\t']],
  ['a log server that writes its own time and the sender', ['Feb  3 08:15:21 10.0.0.5 ', 'Feb  3 08:15:22 10.0.0.5 ']],
  ['the same with a time of today', ['2025-02-03T08:15:21Z relay ', '2025-02-03T08:15:22Z relay ']],
  ['what came over the network', ['<134>', '<134>']],
])('records that come from %s', (_, places) => {
  expect(parseLog(`${records.map((record, index) => places[index] + record).join('\n')}\n`)).toEqual(plain)
})

test('headings and lines between the finds belong to no record', () => {
  const [first, second] = records
  expect(parseLog(`expc01.log:${first}\n--\nexpc02.log:${second}\n`)).toEqual(plain)
  expect(
    parseLog(
      `Search "TCP" (2 hits in 2 files)\n  /logs/expc01.log (1 hit)\n\tLine 7: ${first}\n  /logs/expc02.log (1 hit)\n\tLine 9: ${second}\n`,
    ),
  ).toEqual(plain)
})

test('a message that was found with the lines around it', () => {
  const lines = [`${records[0]}`, 'SIPMSG:', '|OPTIONS sip:a SIP/2.0', '|']
  const found = lines.map((line, index) => `expc01.log${index === 0 ? ':12:' : `-${12 + index}-`}${line}`)
  expect(parseLog(`${found.join('\n')}\n`)).toEqual(parseLog(`${lines.join('\n')}\n`))
  expect(parseLog(`${found.join('\n')}\n`)[0].fields.at(-1)).toEqual(['SIPMSG', 'OPTIONS sip:a SIP/2.0'])
})

test('the two formats of syslog that a peer sends to a server', () => {
  const said = 'UTCTime="2025-02-03 08:15:20,417" Detail="TCP Connecting"'
  const told = line => parseLog(`${line}\n`).map(({ time, host, process, fields }) => [time, host, process, fields[1]])
  expect(told(`Feb  3 08:15:20 expc01 tvcs: ${said}`)).toEqual([
    ['Feb  3 08:15:20', 'expc01', 'tvcs', ['Detail', 'TCP Connecting']],
  ])
  expect(told(`<134>1 2025-02-03T08:15:20.417Z expc01 tvcs 4711 - - ${said}`)).toEqual([
    ['2025-02-03T08:15:20.417Z', 'expc01', 'tvcs[4711]', ['Detail', 'TCP Connecting']],
  ])
})

test.each([
  'OK',
  'exit',
  'logout',
  '# a heading',
  '$ 5 for you',
  'Last login: never',
  '~ # ls',
  'expc01:~$ date',
  'a | b |',
])('a message may have the line %s', line => {
  const log = `${records[0]}\nSIPMSG:\n|MESSAGE sip:room7@example.com SIP/2.0\n\nFirst line\n${line}\nLast line\n|\n${records[1]}\n~ # exit\n`
  const [first, second, ...more] = parseLog(log)
  expect(first.fields.at(-1)).toEqual([
    'SIPMSG',
    `MESSAGE sip:room7@example.com SIP/2.0\n\nFirst line\n${line}\nLast line`,
  ])
  expect([second, more]).toEqual([plain[1], []])
})

test('RFC 5424 that a log server stored without its priority keeps its process, and the lines of its message', () => {
  const log = `1 2025-02-03T08:15:20.417Z expc01 tvcs - - - Level="DEBUG"\nSIPMSG:\n|OPTIONS sip:a SIP/2.0\n|\n`
  expect(parseLog(log)).toEqual([
    {
      time: '2025-02-03T08:15:20.417Z',
      host: 'expc01',
      process: 'tvcs',
      fields: [
        ['Level', 'DEBUG'],
        ['SIPMSG', 'OPTIONS sip:a SIP/2.0'],
      ],
    },
  ])
})

test('a line number 1 is not the version of RFC 5424', () => {
  const record = '2025-02-03T08:15:20+00:00 expc01 sshd: link down - retrying'
  expect(parseLog(`1 ${record}\n`)).toEqual(parseLog(`${record}\n`))
})

test.each([
  ['a closing quote', records[0], 1],
  ['a value that ends with an equals sign', `${records[0]} Reason="To-Tag="`, 1],
  ['an empty value', `${records[0]} Reason=""`, 1],
  ['the closing bar of a message', `${records[0]}\nSIPMSG:\n|OPTIONS sip:a SIP/2.0\n|`, 4],
])('a record that follows %s directly is refused with its line', (_, first, line) => {
  expect(() => parseLog(`${first}${records[1]}\n`)).toThrow(
    `not understood: line ${line}: the record "2025-02-03T08:15:21+00:00 expc02" begins inside another one: put a line break before it`,
  )
})

test('a value may begin with a time', () => {
  const [record] = parseLog(`${records[0]} Since="2025-02-03T08:00:00Z by admin"\n`)
  expect(record.fields.at(-1)).toEqual(['Since', '2025-02-03T08:00:00Z by admin'])
})
