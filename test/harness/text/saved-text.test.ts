// The same words give the same result, however a program or an editor saved them.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parseLog } from '../../../harness/systems/expressway/parse/log.ts'
import { decodingsOf } from '../../../harness/text/saved-text.ts'
import { parseHaStatus } from '../../../harness/systems/ssm/parse/ha-status.ts'
import { parseStatus } from '../../../harness/systems/zstack/parse/status.ts'

const utf8 = (text: string) => Buffer.from(text)
const utf16 = (text: string) => Buffer.from(text, 'utf16le')
const putty = '=~=~=~=~=~=~=~=~=~=~=~= PuTTY log 2020.09.01 14:46:02 =~=~=~=~=~=~=~=~=~=~=~=\r\n'

describe.each<[string, (transcript: string) => unknown]>([
  ['ssm/parse/transcripts/active', parseHaStatus],
  ['zstack/parse/transcripts/status-conf', parseStatus],
  ['expressway/parse/transcripts/tls-enforced', parseLog],
])('%s', (file, parse) => {
  const text = readFileSync(join(import.meta.dirname, '../systems', `${file}.txt`), 'utf8')

  test.each<[string, Buffer]>([
    ['with a mark', utf8(`\ufeff${text}`)],
    ['in UTF-16 with its mark', utf16(`\ufeff${text}`)],
    ['in UTF-16 without', utf16(text)],
    ['in big-endian UTF-16 with its mark', utf16(`\ufeff${text}`).swap16()],
    ['in big-endian UTF-16 without', utf16(text).swap16()],
    ['with the line ends of Windows', utf8(text.replaceAll('\n', '\r\n'))],
    ['with those of old Macs', utf8(text.replaceAll('\n', '\r'))],
    ['in colour', utf8(text.replaceAll(/^(?=\S)/gm, '\u001b[32m').replaceAll('\n', '\u001b[0m\u001b[K\n'))],
    ['with no-break spaces', utf8(text.replaceAll(' ', '\u00a0'))],
    ['with the quotes and hyphens of a document', utf8(typeset(text))],
    ['with an invisible character in front of each line', utf8(text.replaceAll(/^/gm, '\u200b'))],
    ['in a log of PuTTY', utf8(`${putty}login as: admin\r\n${text}\n${putty}`)],
    ['in a session', utf8(`Last login: Tue Sep  1 14:45:57 2020\n${text}\n[admin@node ~]$ exit\nlogout\n`)],
  ])('%s', (_, bytes) => {
    expect(decodingsOf(bytes).map(parse)).toEqual([parse(text)])
  })
})

function typeset(text: string): string {
  return text
    .replaceAll('-', '\u2011')
    .replaceAll(/"([^"\n]*)"/g, '\u201c$1\u201d')
    .replaceAll(/'([^'\n]*)'/g, '\u2018$1\u2019')
}
