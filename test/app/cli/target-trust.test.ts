// `target new` and `target check` offer the fingerprint of an unknown certificate, and send nothing until it is trusted.
import { expect, test } from 'vitest'
import { parseDocument } from 'yaml'
import { inspectOfferingTrust, withTrusted } from '../../../app/cli/target/trust.ts'
import { trusting } from '../../../harness/access/http/trust.ts'
import { pinned, serve } from '../../harness/probes/misbehaving-server.ts'
import { consoleOf, startAppliance, targetWith } from '../../harness/systems/generic/appliances/appliance.ts'

/** As an earlier question of `target new` may have done. */
function refuseAnotherServer(): void {
  trusting({ host: '127.0.0.9', port: 443 })({ getPeerCertificate: () => ({ fingerprint256: 'AA' }) } as never)
}

test.for([
  { answer: undefined, isAsked: false, isReached: false },
  { answer: false, isAsked: true, isReached: false },
  { answer: true, isAsked: true, isReached: true },
])('with the answer $answer', async ({ answer, isAsked, isReached }) => {
  using node = await startAppliance(() => '')
  let requests = 0
  await using web = await serve((_, response) => {
    requests += 1
    response.end('in sync')
  })
  const at = `127.0.0.1:${web.port}`
  const url = `https://${at}/`
  const target = targetWith([consoleOf(node)], {
    endpoints: { web: { url } },
    checks: { sync: { url, expect: 'in sync' } },
  })
  refuseAnotherServer()
  const [said, asked]: [string[], string[]] = [[], []]
  const confirm = async (question: string): Promise<boolean> => asked.push(question) > 0 && answer === true
  const { findings, trusted } = await inspectOfferingTrust(
    target,
    { found: () => undefined, say: line => said.push(line), signal: new AbortController().signal },
    answer === undefined ? undefined : confirm,
  )

  const question = `${at} shows an untrusted certificate for "haywire unit tests" (SHA-256 ${pinned[0]}). Is that the server's certificate?`
  expect(asked).toEqual(isAsked ? [question] : [])
  const pasted = said.flatMap(text => text.split('\n')).filter(line => /^trusted|^ +-/.test(line))
  const toPaste = ['trustedCertificates:', `  - ${pinned[0]} # ${at}, for "haywire unit tests"`]
  expect(pasted, JSON.stringify(findings)).toEqual(isAsked ? [] : toPaste)
  expect(requests > 0).toBe(isReached)
  const overHttps = findings.filter(({ what }) => /\.(?:web|sync)$/.test(what))
  expect(overHttps.map(({ works }) => works)).toEqual([isReached, isReached])
  expect(trusted).toEqual(isReached ? pinned : undefined)
})

test('the file keeps its comments', () => {
  const file = parseDocument('name: lab # ours\ntrustedCertificates: [AA]\n')
  expect(withTrusted(file, ['AA', 'BB'])).toBe('name: lab # ours\ntrustedCertificates:\n  - AA\n  - BB\n')
})
