// No proxy setting of the host diverts a request for the cluster, and the webhook still uses its proxy.
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { $ } from 'zx/core'
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { kubectl } from '../../../harness/host/kubectl.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'
import { noBrowser } from '../../no-browser.ts'
import { startRecordingProxy } from '../../recording-proxy.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { fakeKubectl } from '../kubernetes/fake-kubectl.ts'

afterEach(() => void vi.unstubAllEnvs())

test.skipIf(missingPrograms(['curl']))('only the webhook, and a command that asks for it, use the proxy', async () => {
  using proxy = await startRecordingProxy()
  const { host, paths } = await startCluster()
  const env = { ...process.env, ...proxy.env, HAYWIRE_WEBHOOK: `https://${host}/hook` }
  const clients = join(import.meta.dirname, 'proxied-clients.ts')
  await $({ env, cwd: temporaryFolder(), quiet: true })`${process.execPath} ${clients} http://${host}`
  expect(proxy.requests).toEqual([`GET http://${host}/chosen HTTP/1.1`, `CONNECT ${host} HTTP/1.1`])
  expect(paths.join(' ')).toBe('/probe /bmc /power-command /client-command /workload /module-fetch /module-get')
})

// kubectl never uses a proxy for loopback, so a request would prove nothing.
test('kubectl gets no proxy variable, but keeps others with a similar name', async () => {
  const { access, on } = fakeKubectl()
  stubAll({ HTTPS_PROXY: 'a', https_proxy: 'b', DB_PROXY: 'pgpool' })
  on('version', { script: 'printf %s "$HTTPS_PROXY$https_proxy$DB_PROXY"' })
  expect(await kubectl(access, ['version'])).toBe('pgpool')
})

test.skipIf(noBrowser).for(['variables', 'desktop'])('the browser ignores the proxy of the %s', async source => {
  using proxy = await startRecordingProxy()
  const { host, paths } = await startCluster()
  stubAll(source === 'variables' ? proxy.env : kdeWithProxy(proxy.port))
  const browser = new KeptBrowser()
  onTestFinished(() => browser.close())
  const page = await (await browser.launched()).newPage()
  await page.goto(`http://${host}/page`)
  expect([paths[0], proxy.requests]).toEqual(['/page', []])
})

async function startCluster(): Promise<{ host: string; paths: string[] }> {
  const paths: string[] = []
  const server = createServer(({ url = '' }, response) => {
    paths.push(url)
    response.end('ok')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return { host: `127.0.0.1:${(server.address() as AddressInfo).port}`, paths }
}

function stubAll(env: Record<string, string>): void {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
}

function kdeWithProxy(port: number): Record<string, string> {
  const home = temporaryFolder()
  mkdirSync(join(home, 'share/config'), { recursive: true })
  writeFileSync(
    join(home, 'share/config/kioslaverc'),
    `[Proxy Settings]\nProxyType=1\nhttpProxy=http://127.0.0.1:${port}\nNoProxyFor=<-loopback>\n`,
  )
  return { XDG_CURRENT_DESKTOP: 'KDE', KDE_SESSION_VERSION: '5', KDEHOME: home }
}
