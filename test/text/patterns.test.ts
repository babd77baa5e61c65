// A pattern matches the text that a person sees, in the dialect that the person wrote.
import { expect, test } from 'vitest'
import { pattern } from '../../harness/systems/described/field-schemas.ts'
import { displayed } from '../../harness/text/displayed-text.ts'

test.each([
  ['\x1b[31mFATAL\x1b[0m: disk', 'FATAL: disk'],
  ['a\r\nb\r\r\n', 'a\nb\n'],
  ['waiting\r\x1b[Kdone\nnext', 'done\nnext'],
])('%j is displayed as %j', (output, text) => {
  expect(displayed(output)).toBe(text)
})

test.each([
  ['PANIC\\|out of memory', 'PANIC|out of memory'],
  ['^\\(ERROR\\|FATAL\\): .\\+', '^(ERROR|FATAL): .+'],
  ['\\<FATAL\\>', '\\bFATAL\\b'],
  ['signal[[:space:]]+[^[:alpha:]_]', 'signal[\\s]+[^A-Za-z_]'],
  ['\\AFATAL\\z', '^FATAL$'],
])('%s means %s', (written, meant) => {
  expect([pattern.parse(written), pattern.parse(meant)]).toEqual([meant, meant])
})

test.each(['\\|FATAL\\|', 'Leader \\| running', '(\\S+)\\|primary', '^uptime\\|.*', 'up[|]down', 'C:\\\\App'])(
  '%s keeps its meaning',
  written => {
    expect(pattern.parse(written)).toBe(written)
  },
)

test.each(['Leader: \\K\\S+', '[:digit:]+', '(?i)fatal', 'FATAL|PANIC\\|corrupt'])('%s is refused', written => {
  expect(pattern.safeParse(written).success).toBe(false)
})
