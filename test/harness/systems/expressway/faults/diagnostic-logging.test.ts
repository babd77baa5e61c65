// Diagnostic logging meets the fault contract, on a page whose buttons are enabled only when they apply.
import { createServer } from 'node:https'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  diagnosticLogging,
  diagnosticLoggingKind,
} from '../../../../../harness/systems/expressway/faults/diagnostic-logging.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { certificate, key, pinned } from '../../../probes/misbehaving-server.ts'
import { untilEnd } from '../../../../until-end.ts'
import { noBrowser } from '../../../../no-browser.ts'

const node = 'primary-node'
let logs = false
let dumps = false
const menus = `<style>ul ul { display: none; position: absolute } li:hover > ul { display: block }</style>
  <ul><li><a href="/">System</a></li><li><a href="/">Maintenance</a>
  <ul><li><a href="/">Diagnostics</a><ul><li><a href="/">Diagnostic logging</a></ul></ul></ul>`
const page = () => `${menus}
  <h1>Diagnostic logging</h1><form method=post>
  <p><input type=checkbox id=dump name=dump><label for=dump>Take tcpdump while logging</label></p>
  <button name=do value=start ${logs ? 'disabled' : ''}>Start new log</button>
  <button name=do value=stop ${logs ? '' : 'disabled'}>Stop logging</button></form>`
const server = createServer({ key, cert: certificate }, (request, response) => {
  void text(request).then(body => {
    const sent = new URLSearchParams(body)
    if (sent.has('do')) {
      logs = sent.get('do') === 'start'
      dumps = sent.has('dump')
    }
    response.setHeader('Content-Type', 'text/html').end(page())
  })
})
beforeAll(() => new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve)))
afterAll(() => server.close())

function access() {
  const { port } = server.address() as { port: number }
  const cluster = new MemoryCluster()
  const nodes = cluster.target.nodes.map(each => ({ ...each, addresses: { public: '127.0.0.1' } }))
  return Object.assign(cluster, { target: { ...cluster.target, nodes, web: { port }, trustedCertificates: pinned } })
}

faultContract({
  skip: noBrowser,
  title: 'started on the page of a peer',
  kind: diagnosticLoggingKind,
  open: async () => ({ access: access(), fault: diagnosticLogging(node), inForce: async () => logs && dumps }),
  timeoutMs: 120_000,
})

test.skipIf(noBrowser)('refuses to replace a log that an administrator has started', { timeout: 120_000 }, async () => {
  logs = true
  const context = { access: access(), lease: 'x', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  await expect(diagnosticLoggingKind.prepare?.({}, node, context)).rejects.toThrow(
    'the page of primary-node has no button Start new log: an administrator may have started a log. Stop it first.',
  )
  expect(logs).toBe(true)
})
