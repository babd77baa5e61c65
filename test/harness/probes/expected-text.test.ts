import { expect, test } from 'vitest'
import { hasExpectedReply, hasExpectedText, hasExpectedBody } from '../../../harness/probes/expected-text.ts'

test.for([
  ['healthy', ['{"status":"unhealthy"}', 'not-healthy', 'healthy'], [false, false, true]],
  ['UP', ['UP', 'UPGRADING', 'UP-degraded'], [true, false, false]],
  ['SSH-2', ['SSH-2.0-OpenSSH', 'SSH-20'], [true, false]],
  ['health', ['healthy', 'healthcheck failed', 'not healthy', 'healthy'], [true, false, false, true]],
  ['1', ['10', '1.5', '1'], [false, false, true]],
])('%j in the answers %j', ([expected, answers, results]) => {
  expect(answers.map(answer => hasExpectedText(answer, expected, ''))).toEqual(results)
})

test.for([
  ['active', false],
  ['class="active"', true],
  ['app-root', true],
  ['Shop', true],
])('a page offers %j: %s', ([expected, isOffered]) => {
  const page = '<title>Shop</title><app-root class="active">'
  expect(hasExpectedBody(page, expected, 'page', 'text/html')).toBe(isOffered)
})

test.for([
  ['ready\r\n', true],
  ['not ready\r\n', false],
  ['\0\u0001xready', true],
])('the reply %j has "ready": %s', ([reply, result]) => {
  const exchange = { expectHex: Buffer.from('ready').toString('hex'), expectsText: true }
  expect(hasExpectedReply(Buffer.from(reply), exchange)).toBe(result)
})

test('code does not count if the healthy page displayed the text', () => {
  const shows = state => hasExpectedBody(`<script>a = 'in-sync'</script><p>${state}`, 'in-sync', '', 'text/html')
  expect(['in-sync', 'diverged'].map(shows)).toEqual([true, false])
})
