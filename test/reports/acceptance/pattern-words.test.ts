// The acceptance report shows regular expressions as readable text.
import { expect, test } from 'vitest'
import { expectedWords, withoutPatterns } from '../../../reports/acceptance/pattern-words.ts'

test.each([
  [
    /Stopping Cluster \(pacemaker\)\.\.\.\s+Stopping Cluster \(corosync\)\.\.\.\s*$/,
    'Stopping Cluster (pacemaker)... Stopping Cluster (corosync)...',
  ],
  [/Starting Cluster(?: \(corosync\)\.\.\.)?\.\.\.\s*$/, 'Starting Cluster…'],
  [/Deploying\.\.\.[^]*has been deployed\.[^]*$/, 'Deploying…has been deployed.…'],
  [/^Active as \S+/, 'Active as …'],
  [/^\d[\d.]* ?[GT]i?B$/, 'as documented'],
  [/^(?:ecdsa|ssh)-\S+$/m, 'ecdsa / ssh-…'],
  [/(?:Reason\s+for\s+Deactivation|Reason)/i, 'Reason for Deactivation / Reason'],
])('%s is said in words', (pattern, words) => {
  expect(withoutPatterns(`state ${pattern}, then more`, 'as documented')).toBe(`state ${words}, then more`)
  expect(withoutPatterns(String(pattern), 'as documented')).toBe(words)
})

test('what was expected may be a pattern as a whole, without slashes', () => {
  expect(expectedWords(String.raw`^Active .*'peer-1' as '10.0.0.1'`, '')).toBe("Active …'peer-1' as '10.0.0.1'")
  expect(expectedWords('none', '')).toBe('none')
})

test('a path is not a pattern', () => {
  const text = 'mounted at /var/lib/images/ and /tmp, https://10.0.0.1/a/ answered'
  expect(withoutPatterns(text, '')).toBe(text)
})
