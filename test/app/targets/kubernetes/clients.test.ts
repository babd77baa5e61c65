// What the user is told if clients cannot reach the pods.
import { expect, test } from 'vitest'
import { withClients } from '../../../../app/targets/kubernetes/clients.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { localRelay } from '../../../harness/kubernetes/clients/local-relay.ts'
import { fakeKubectl } from '../../../harness/kubernetes/fake-kubectl.ts'

test('a NetworkPolicy for the members is named if none accepts a connection', async ({ signal }) => {
  const { target, on } = localRelay()
  const items = ['db', 'web'].map(app => ({
    metadata: { name: `guard-${app}` },
    spec: { podSelector: { matchLabels: { app } }, policyTypes: ['Ingress'] },
  }))
  on('get networkpolicies', { json: { items } })
  const said: string[] = []
  await withClients({ ...target, doors: { sql: { url: 'tcp://NODE:1' } } }, { say: text => said.push(text), signal })
  expect(said).toEqual([
    'found no Service for port 1 of the members, so clients connect to the pods. Name one in `endpoints`',
    'the client pod cannot connect to the endpoint sql. The likely cause is the NetworkPolicy guard-db: ' +
      "let pods with the label io.haywire.client reach the members and the cluster's DNS",
  ])
})

test.for([
  [`{ a: 'udp://dns:53' }`, 'relays only TCP'],
  [`{ a: { url: 'tcp://NODE:1', via: direct } }`, 'remove `via`'],
  [`{ a: { command: ask $HAYWIRE_ADDRESS } }\nclientCommands: { inImage: false }`, 'remove `inImage: false`'],
  [`{ a: 'tcp://db:1' }\nchecks: { b: { clientCommand: ask $HAYWIRE_ADDRESS } }`, 'use a `command` or a `url`'],
])('refuses %s', ([keys, advice]) => {
  fakeKubectl()
  const file = `name: a\nsystem: generic\nkubernetes: { context: a, namespace: a, selector: a=a }\nendpoints: ${keys}`
  expect(() => readTargetText(Buffer.from(file), 'a.yaml')).toThrow(advice)
})
