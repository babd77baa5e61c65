// A pattern matches the text that a person sees, in the dialect that the person wrote.
import { expect, test } from 'vitest'
import { failurePattern, pattern } from '../../../harness/target/keys/fields.ts'
import { displayed } from '../../../harness/text/displayed-text.ts'
import { meaningsOf } from '../../../harness/text/pattern-dialects.ts'

test.each([
  ['\x1b[31mFATAL\x1b[0m: disk', 'FATAL: disk'],
  ['a\r\nb\r\r\n', 'a\nb\n'],
  ['n1 FAILED\rok', 'ok FAILED'],
  ['waiting\r\x1b[Kdone\nnext', 'done\nnext'],
])('%j is displayed as %j', (output, text) => {
  expect(displayed(output)).toBe(text)
})

test.each([
  ['PANIC\\|out of memory', 'PANIC|out of memory'],
  ['^\\(ERROR\\|FATAL\\): .\\+', '^(ERROR|FATAL): .+'],
  ['\\<FATAL\\>', '\\bFATAL\\b'],
  ['\\AFATAL\\z', '^FATAL$'],
  ['a|bb\\|cc', 'a|bb|cc'],
  ['signal \\K[:digit:]+', 'signal [0-9]+'],
])('%s also means %s, but only where a match is a failure', (written, meant) => {
  expect(meaningsOf(failurePattern.parse(written))).toEqual([written, meant])
  expect(pattern.parse(written)).toBe(written)
})

test('POSIX classes work in every pattern', () => {
  expect(pattern.parse('signal[[:space:]]+[^[:alpha:]_]')).toBe('signal[\\s]+[^A-Za-z_]')
})

test.each([
  '\\|FATAL\\|',
  'Leader \\| running',
  '(\\S+)\\|primary',
  '^uptime\\|.*',
  'up[|]down',
  'C:\\\\App',
  'db\\|failed \\(code',
  'C:\\Program',
])('%s has one meaning', written => {
  expect(meaningsOf(failurePattern.parse(written))).toEqual([written])
})

test.each([
  ['\\Qabort(\\E\\d', 'abort(6)', 'abort6'],
  ['\\Qa|b|c\\E', 'a|b|c', 'b'],
  ['PANIC|\\Q[x].', '[x].', 'x!'],
  ['FATAL\\R', 'a FATAL', 'FATALITY'],
  ['^\\p{Lu}{5}\\:', 'ÉCHEC:', 'échec:'],
  ['^[\\p{Cyrillic}\\d]+$', 'сбой7', 'pill'],
  ['^\\PL\\p{^L}\\p{IsDigit}', '--1', 'a-1'],
])("Perl's %s matches %j, but not %j", (written, ...lines) => {
  const meanings = meaningsOf(failurePattern.parse(written))
  expect(lines.map(line => meanings.some(one => new RegExp(one).test(line)))).toEqual([true, false])
})

test.each(['\\p{Nothing}+', '(?i)fatal'])('%s is refused where a match is a failure', written => {
  expect(failurePattern.safeParse(written).success).toBe(false)
})
