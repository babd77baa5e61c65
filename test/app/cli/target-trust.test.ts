// `target new` and `target check` offer the fingerprint of an unknown certificate, and send nothing until it is trusted.
import { expect, test, vi } from 'vitest'
import { parseDocument } from 'yaml'
import { inspectOfferingTrust, withTrusted } from '../../../app/cli/target/trust.ts'
import { readTargetText } from '../../../app/targets/target-file.ts'
import { pinned, serve } from '../../harness/probes/misbehaving-server.ts'
import { startPair } from '../pair.ts'
import { noBrowser } from '../../no-browser.ts'

test.skipIf(noBrowser).for([
  { answer: undefined, isAsked: false, isReached: false },
  { answer: false, isAsked: true, isReached: false },
  { answer: true, isAsked: true, isReached: true },
])('with the answer $answer', { timeout: 120_000 }, async ({ answer, isAsked, isReached }) => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
  await using pair = await startPair()
  let requests = 0
  await using web = await serve((_, response) => {
    requests += 1
    response.writeHead(503).end('starting')
  })
  const text = JSON.stringify({
    name: 'lab',
    system: 'ssm',
    nodes: [pair.active, pair.standby].map(({ to }, index) => ({
      name: index ? 'secondary-node' : 'primary-node',
      addresses: { public: to.host },
      ssh: { ...to, user: 'admin' },
    })),
    vip: '127.0.0.4',
    gui: { url: `https://127.0.0.1:${web.port}`, username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD' },
  })
  const [said, asked]: [string[], string[]] = [[], []]
  const confirm = async (question: string): Promise<boolean> => asked.push(question) > 0 && answer === true
  const { trusted } = await inspectOfferingTrust(
    readTargetText(Buffer.from(text), 'lab.yaml'),
    { found: () => undefined, say: line => said.push(line), signal: new AbortController().signal },
    answer === undefined ? undefined : confirm,
  )

  const at = `127.0.0.1:${web.port}`
  const question = `${at} shows an untrusted certificate for "haywire unit tests" (SHA-256 ${pinned[0]}). Is that the server's certificate?`
  expect(asked).toEqual(isAsked ? [question] : [])
  expect(said.join('\n').includes(`trustedCertificates:\n  - ${pinned[0]} # ${at}`)).toBe(!isAsked)
  expect(requests > 0).toBe(isReached)
  const written = trusted ? withTrusted(parseDocument(text), trusted) : text
  expect(readTargetText(Buffer.from(written), 'lab.yaml').trustedCertificates).toEqual(isReached ? pinned : undefined)
})
