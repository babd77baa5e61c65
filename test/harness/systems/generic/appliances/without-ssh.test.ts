// A node without SSH is asked and operated by URLs and pages, and a file that could not work is refused.
import { once } from 'node:events'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { findBrowser } from '../../../../../harness/access/browser/browser.ts'
import { runSource } from '../../../../../harness/source.ts'
import { askNode } from '../../../../../harness/systems/generic/on-nodes.ts'
import { untilEnd } from '../../../../until-end.ts'
import { accessWith, passwordRef, targetWith } from './appliance.ts'

async function serve(answer: RequestListener): Promise<{ server: Server; port: number }> {
  const server = createServer(answer).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return { server, port: (server.address() as AddressInfo).port }
}

test('a URL gives the role, but a rejected login does not', async () => {
  let status = 200
  const { server, port } = await serve((_, response) => response.writeHead(status).end('ok'))
  await using access = accessWith([{}], {
    onNodes: { isPrimary: { url: `http://NODE:${port}/` }, healthCheck: { clientCommand: 'test $HAYWIRE_NODE = a' } },
  })
  for (const [code, holds] of [
    [200, true],
    [503, false],
    [401, null],
  ] as const) {
    status = code
    expect(await askNode(access, 'a', untilEnd())).toEqual({ holds, whole: true })
  }
  await once(server.close(), 'close')
  expect(await askNode(access, 'a', untilEnd())).toMatchObject({ holds: false })
  expect(await access.knock('a', { withinMs: 5000, signal: untilEnd() })).toBe('accepts')
})

test.skipIf(!findBrowser())(
  "a form is sent once, with the target's login, and only if it is confirmed",
  async () => {
    const sent: string[] = []
    const login = '<form action=/in><p><label>User <input name=u></label></p><button>Log in</button></form>'
    const form = `<form action=/save onsubmit="return confirm('Really stop HA?')">
<p><label>Mode <select name=mode><option>Auto<option>Off</select></label></p>
<p><label><input type=checkbox name=sync checked> Sync</label></p><button>Save</button></form>`
    const { port } = await serve(({ url = '', headers }, response) => {
      if (url.includes('?')) sent.push(url)
      if (url.startsWith('/in')) return void response.writeHead(302, { location: '/ha', 'set-cookie': 's=1' }).end()
      response.setHeader('content-type', 'text/html').end(headers.cookie ? (url === '/ha' ? form : 'Saved') : login)
    })
    await using access = accessWith([{}], {
      endpoints: { web: `http://127.0.0.1:${port}/` },
      checks: { ha: { page: '/ha', loginSteps: [{ fill: 'User', with: 'me' }, { click: 'Log in' }], expect: 'Mode' } },
    })
    const options = { access, called: 'do', signal: untilEnd() }
    const steps = [{ fill: 'Mode', with: 'Off' }, { untick: 'Sync' }, { click: 'Save', confirm: 'Really stop' }]
    expect(await runSource({ page: '/ha', steps }, options)).toBe('Saved')
    await expect(runSource({ page: '/ha', steps: [{ click: 'Save' }] }, options)).rejects.toThrow('Really stop HA?')
    expect(sent).toEqual(['/in?u=me', '/save?mode=Off'])
  },
  60_000,
)

const ssh = { host: '127.0.0.1', user: 'admin', hostKey: 'ssh-ed25519 AAAA', password: passwordRef }
const withConsole = { ssh, console: { prompt: '$', errors: '^Oops' } }

test.for([
  [withConsole, { isPrimary: 'ha_status | grep -q master' }, 'isPrimary: the `console` of a has no exit codes'],
  [withConsole, { healthCheck: { command: 'ha', absent: 'down' } }, 'must be { command, expect: TEXT }'],
  [withConsole, { services: ['web'] }, 'needs a Unix shell'],
  [withConsole, { stop: { command: 'halt', answers: { 'Password:': 'hunter2' } } }, 'is a secret'],
  [withConsole, { stop: { command: 'halt', timeout: 5 } }, 'stop.timeout: must be a time with its unit'],
  [withConsole, { stop: { command: 'halt', expcet: 'x' } }, 'did you mean expect?'],
  [withConsole, { stop: { command: 'halt', in: 'consol' } }, 'did you mean console?'],
  [{}, { stop: 'halt' }, 'a has no `ssh`'],
  [{}, { stop: { url: 'http://127.0.0.1/stop' } }, 'is the same for every node'],
  [{}, { isPrimary: { page: 'http://NODE/' } }, 'needs `expect`'],
] as const)('refused: $2', ([node, onNodes, why]) => {
  expect(() => targetWith([node], { onNodes })).toThrow(why)
})

test.for([
  ['root', { console: { prompt: '#' } }],
  ['root', { console: { prompt: '$ ' } }],
  ['admin', { console: { prompt: 'admin@a:~$' } }],
  ['admin', { console: { prompt: '>' }, root: 'sudo' }],
] as const)('the prompt of a shell is ignored, as in earlier releases: %s %j', ([user, keys]) => {
  const node = { ssh: { ...ssh, user }, addresses: undefined, ...keys }
  const more = { onNodes: { isPrimary: 'test -e /run/primary' } }
  expect(targetWith([node], more)).toMatchObject(targetWith([{ ...node, console: undefined }], more))
})
