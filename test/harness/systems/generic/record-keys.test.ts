// The keys for content and logins are optional, and what a file leaves out is listed as not checked.
import { expect, test } from 'vitest'
import { unseenOn } from '../../../../app/catalogue/capabilities.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import type { Target } from '../../../../harness/target/target.ts'

const hostKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDxpzKQ6Hn0rZGBl8lyzVkPqS8xBCVQ8nYkrnZH8J9nS'
const head = `name: one
system: described
nodes: [{ name: n1, addresses: { public: 192.0.2.1 }, ssh: { host: 192.0.2.1, user: root, hostKey: ${hostKey}, agent: true } }]
doors: { web: "http://192.0.2.10/" }
workload: { prefix: hw, perSecond: 5, cleanUp: keep }
`
const read = (rest: string): Target => readTargetText(Buffer.from(head + rest), 'one.yaml')
const recordChecks = [
  'content-is-intact',
  'no-record-stored-twice',
  'records-keep-their-order',
  'failed-writes-work-when-repeated',
  'login-works-or-ends',
  'login-survives',
]
const notChecked = (rest: string) => unseenOn(read(rest), { promises: recordChecks })

test('a file that writes only names says that content was not checked', () => {
  const unseen = notChecked('onThisHost: { write: w, read: r }')
  expect([...unseen.keys()]).toEqual(['content-is-intact', 'no-record-stored-twice', 'records-keep-their-order'])
  expect(unseen.get('content-is-intact')).toBe(
    "the target one has no command that prints each record's content (add `clientCommands.readContent`)",
  )
})

test('with all keys everything is checked', () => {
  const all = `onThisHost: { write: w, read: r, readContent: c, logIn: i, useLogin: u }
promises: [no-record-stored-twice, records-keep-their-order, login-survives]`
  expect([...notChecked(all)]).toEqual([])
})

test.each([
  ['onThisHost: { write: w, readContent: c }', 'needs `clientCommands.read`'],
  ['onThisHost: { write: w, logIn: i }', 'needs `clientCommands.useLogin`'],
  ['onThisHost: { write: w, read: r }\nonNodes: { readContent: c }', 'needs `clientCommands.readContent`'],
])('%s is refused', (rest, why) => {
  expect(() => read(rest)).toThrow(why)
})
