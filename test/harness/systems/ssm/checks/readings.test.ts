// A sample counts with the facts that were readable. The others are missing evidence, neither good nor bad.
import { expect, test } from 'vitest'
import { consolesOf, haPagesOf, loadedPage } from '../../../../../harness/systems/ssm/checks/readings.ts'
import { marked } from '../../../../../harness/systems/ssm/facts/values.ts'
import { pageIn, statusIn, transcript } from '../facts/recorded.ts'

const viewOf = (probe: string, value: unknown): never =>
  ({ events: [{ type: 'sample', t: 1, probe, node: 'primary-node', value: marked(value) }] }) as never

test.for([
  ['streaming', 'streaming', [{ role: 'master', peer: 'secondary-node', streaming: true }]],
  ['streaming', 'sending', [{ role: 'master', peer: 'secondary-node', streaming: false, unread: '(unreadable)' }]],
  ['Replicating to', 'Sending to', [{ role: 'master', peer: null, streaming: true }]],
  ['replication master', 'replication leader', []],
] as const)('a console that says %j as %j', async ([usual, other, claims]) => {
  const [console] = consolesOf(viewOf('console', await statusIn(transcript('active').replace(usual, other))))
  expect({ claims: console?.readings.map(({ value }) => value), odd: console?.odd }).toEqual({ claims, odd: [] })
})

test('a page with an unknown state has loaded, but says nothing about the cluster', async () => {
  const page = await pageIn('simulator healthy', text => text.replace('✔ Normal', 'Healthy'))
  expect(haPagesOf(viewOf('gui', page))).toEqual({ readings: [], odd: [] })
  expect(loadedPage(marked(page))).toBeDefined()
})

test("a standby's unknown source is marked", async () => {
  const status = await statusIn(transcript('standby').replace('Replicating from', 'Receiving from'))
  const [console] = consolesOf(viewOf('console', status))
  expect(console?.readings[0]?.value).toMatchObject({ role: 'slave', peer: null, unread: '(unreadable)' })
})
