// Every step keeps what it read as evidence: here a peer's console, web UI and XML.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { openAccess } from '../../../../harness/access/index.ts'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { Cluster } from '../../../../harness/cluster.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { Story } from '../../../../harness/scenario/steps/story.ts'
import { answersEnd, ExpresswayConsole } from '../../../../harness/systems/expressway/access/console.ts'
import { Expressway } from '../../../../harness/systems/expressway/expectations/expectations.ts'
import { PeerPages } from '../../../../harness/systems/expressway/access/pages.ts'
import { startSshServer } from '../../access/ssh/ssh-server.ts'
import { certificate, serve } from '../../probes/misbehaving-server.ts'
import { runFiles } from '../../../run-files.ts'
import { untilEnd } from '../../../until-end.ts'

const form =
  '<form method=post><label>Username <input name=u></label><label>Password <input type=password name=p></label><button>Login</button></form>'
const menus = '<a href="/">System</a> <a href="/">Status</a> <a href="/alarms">Alarms</a> <a href="/logout">Log out</a>'
const alarms = `<h1>Alarms</h1><table><tr><th>Alarm<th>State<th>Severity<th>ID
  <tr><td>Cluster communication failure<td>Raised<td>Warning<td>20004</table>`

const console = {
  greeting: '\nWelcome\n\nOK\n\n',
  answer: (line: string) =>
    line === 'xStatus Alarm'
      ? '\n*s Alarm 1: /\n      ID: "20004"\n*s/end\n\nOK\n\n'
      : '\n*c xConfiguration Option 1 Key: "116341G00-1-A1B2"\n\nOK\n\n',
}

describe.skipIf(findBrowser() === undefined)('evidence', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  test(
    'keeps an alarm from console, web UI and XML, without the keys in the console output',
    { timeout: 120_000 },
    async () => {
      vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
      vi.stubEnv('HAYWIRE_TEST_CA', certificate)
      await using ssh = await startSshServer({ console })
      await using web = await serve((request, response) => {
        const isIn = request.headers.cookie?.includes('in=1')
        if (request.url?.startsWith('/getxml')) return response.end('<Alarm item="1"><ID item="1">20004</ID></Alarm>')
        response.setHeader('content-type', 'text/html')
        if (request.method === 'POST') response.setHeader('set-cookie', 'in=1; Path=/')
        else if (!isIn) return response.end(form)
        return response.end(request.url === '/alarms' ? menus + alarms : menus)
      })
      const node = { name: 'expc01', addresses: { public: '127.0.0.1' }, ssh: ssh.to, console: { prompt: '' } }
      const password = 'env:HAYWIRE_TEST_PASSWORD' as const
      const target = {
        name: 'lab',
        system: 'expressway',
        twin: false,
        bounds: {},
        nodes: [node],
        web: { port: web.port, username: 'admin', password, ca: 'env:HAYWIRE_TEST_CA' as const },
      } as never
      const access = openAccess(target, { answersEnd })
      const { history, folder } = runFiles()
      const story = new Story({
        scenario: 'expressway/x',
        history,
        evidenceDir: join(folder, 'evidence'),
        signal: untilEnd(),
        without: [],
      })
      const cluster = new Cluster<never>(target, access as never, { inject: () => Promise.reject(new Error('none')) })
      const pages = new PeerPages(target, 'expc01', browser, 10)
      const expressway = new Expressway({
        cluster,
        story,
        console: new ExpresswayConsole(access),
        pagesOf: () => pages,
        unique: 'x',
        willMake: () => undefined,
      })
      await expressway.expectAlarms(cluster.nodes, ['20004'])
      await story.step('read its keys', () => expressway.console.enter('expc01', 'xConfiguration Option'))
      await pages.close()
      await access.close()

      const kept = readHistory(join(folder, 'history.jsonl')).flatMap(event =>
        event.type === 'step' ? (event.evidence ?? []) : [],
      )
      const textOf = (title: string): string => {
        const { path = '' } = kept.find(each => each.title === title && each.contentType === 'text/plain') ?? {}
        return readFileSync(join(folder, path), 'utf8')
      }
      const page = `page 127.0.0.1:${web.port}/alarms`
      expect(kept.map(({ title, contentType }) => `${title}: ${contentType}`).toSorted()).toEqual([
        '/getxml?location=/Status/Alarm of expc01: text/plain',
        `${page}: image/png`,
        `${page}: text/plain`,
        'xConfiguration Option on expc01: text/plain',
        'xStatus Alarm on expc01: text/plain',
      ])
      expect(textOf('xStatus Alarm on expc01')).toContain('ID: "20004"')
      expect(textOf(page)).toContain('Cluster communication failure   Raised   Warning   20004')
      expect(textOf('xConfiguration Option on expc01')).toContain('Option 1 Key: …')
      if (process.env.KEEP) (await import('node:fs')).cpSync(folder, process.env.KEEP, { recursive: true })
    },
  )
})
