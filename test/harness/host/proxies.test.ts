// No proxy setting of the host diverts a request for the cluster, and the webhook still uses its proxy.
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { $ } from 'zx/core'
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { bypassProxyFor, withoutProxies } from '../../../harness/host/proxies.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'
import { noBrowser } from '../../no-browser.ts'
import { startRecordingProxy } from '../../recording-proxy.ts'
import { temporaryFolder } from '../../reports/literal.ts'

afterEach(() => void vi.unstubAllEnvs())

test.skipIf(missingPrograms(['curl']))(
  'the proxy gets only requests for others, and those that ask for it',
  async () => {
    using proxy = await startRecordingProxy()
    const { host, paths } = await startCluster()
    const env = { ...process.env, ...proxy.env, HAYWIRE_WEBHOOK: 'https://chat.invalid/hook' }
    const clients = join(import.meta.dirname, 'proxied-clients.ts')
    await $({ env, cwd: temporaryFolder(), quiet: true })`${process.execPath} ${clients} http://${host}`
    expect(proxy.requests).toEqual([
      `GET http://${host}/chosen HTTP/1.1`,
      'GET http://cloud.invalid/api HTTP/1.1',
      'CONNECT chat.invalid:443 HTTP/1.1',
    ])
    expect(paths.join(' ')).toBe('/probe /bmc /client-command /workload /module-fetch /module-get /power-command')
  },
)

test.for([
  [{ no_proxy: '', NO_PROXY: '.corp' }, '.corp,db-1,shop.lab,192.0.2.9,2001:db8::1'],
  [{ no_proxy: '*', NO_PROXY: '' }, '*'],
] as const)('the cluster is added to %o', ([given, expected]) => {
  stubAll({ https_proxy: 'http://proxy.invalid', ...given })
  const command = 'curl https://cloud.invalid/ http://192.0.2.9/off http://[2001:db8::1]/; check 300.1.2.3'
  bypassProxyFor(['db-1', 'no host'], ['https://shop.lab/login', command, 'env:PASSWORD'])
  expect([process.env.no_proxy, process.env.NO_PROXY]).toEqual([expected, expected])
})

test('a client keeps a variable whose name only ends in _PROXY', () => {
  expect(withoutProxies({ HTTPS_PROXY: 'a', https_proxy: 'b', DB_PROXY: 'pgpool' })).toEqual({ DB_PROXY: 'pgpool' })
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
