// The lines that `target check` prints take a console in other words from a refusal to a healthy cluster.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { repairLines } from '../../../../../harness/repair-text.ts'
import { expect, onTestFinished, test, vi } from 'vitest'
import { readTargetFile } from '../../../../../app/targets/target-file.ts'
import { inspectTarget } from '../../../../../app/targets/inspect.ts'
import { runFiles } from '../../../../run-files.ts'
import { untilEnd } from '../../../../until-end.ts'
import { startSshServer } from '../../../access/ssh/ssh-server.ts'
import { simulator } from './peer.ts'
import { noBrowser } from '../../../../no-browser.ts'
import { pinned, serve } from '../../../probes/misbehaving-server.ts'

const menus = '<a href="/">System</a> <a href="/">Status</a> <a href="/">Overview</a> <a href="/out">Log out</a><p>X14'

/** The findings about the console and the health of a cluster of one, whose word for `Active` is `Linked`. */
async function findingsWith(keys: object): Promise<Record<string, string>> {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
  onTestFinished(() => void vi.unstubAllEnvs())
  const peer = '  Peer 2:\n    Status: "Linked"\n    Address: "mil-exwc2"\n'
  const answers = { ...simulator.healthy, 'xStatus Alternates': `*s Alternates: /\n${peer}*s/end\nOK\n` }
  const answer = (line: string): string => answers[line as 'xStatus Alternates'] ?? 'OK\n'
  await using ssh = await startSshServer({ console: { greeting: '\nWelcome\n\nOK\n\n', answer } })
  const file = join(runFiles().folder, 'lab.yaml')
  await using ui = await serve(({ url }, response) =>
    response
      .setHeader('content-type', 'text/html')
      .end(url === '/out' ? '<label>Password <input type=password>' : menus),
  )
  const nodes = [{ name: 'mil-exwc2', addresses: { public: '127.0.0.1' }, ssh: { ...ssh.to, user: 'admin' } }]
  const web = { port: ui.port, password: 'env:HAYWIRE_TEST_PASSWORD', domain: 'video.example.com' }
  writeFileSync(
    file,
    JSON.stringify({ name: 'lab', system: 'expressway', nodes, web, trustedCertificates: pinned, ...keys }),
  )
  const nothing = (): void => undefined
  const findings = await inspectTarget(readTargetFile(file), { found: nothing, say: nothing, signal: untilEnd() })
  return Object.fromEntries(
    findings.map(({ what, works, told, unreadable }) => [
      what,
      `${works ? 'works' : 'fails'}: ${unreadable?.repair ? repairLines([unreadable]).join('\n') : told}`,
    ]),
  )
}

test.skipIf(noBrowser)(
  'an unknown state refuses only the health check, with the lines to add',
  { timeout: 120_000 },
  async () => {
    const found = await findingsWith({})
    expect(found.console).toMatch(/^works/)
    expect(found.health).toMatch(
      /^fails: [^]*Status: "Linked"[^]*peers-by-console.states:\n +extract: 'Status: "\(.\+\)"'/,
    )
  },
)

test.skipIf(noBrowser)('with these lines, the cluster is healthy', { timeout: 120_000 }, async () => {
  const readings = { 'peers-by-console.states': { extract: 'Status: "(.+)"', means: { Active: 'Linked' } } }
  expect((await findingsWith({ readings })).health).toMatch(/^works: all peers are connected/)
})
