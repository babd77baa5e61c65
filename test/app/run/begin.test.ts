// A run's folder has no known secret at any time, because a killed job may upload it as it is.
import { existsSync, globSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { beginRun, type BegunRun } from '../../../app/run/begin.ts'
import { makeRunFolder } from '../../../app/run/folder.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { registerRun } from '../../../harness/host/run-registry.ts'
import { SampleWriter } from '../../../harness/probes/samples.ts'
import { readRunContext } from '../../../harness/run-context.ts'
import { EvidenceFolder } from '../../../harness/scenario/steps/evidence-folder.ts'
import { startClock } from '../../../harness/time/clock.ts'
import { stateHome } from '../../doomed.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { temporaryFolder } from '../../reports/literal.ts'

function begin(password: string, keys: object = {}): BegunRun {
  stateHome(temporaryFolder())
  vi.stubEnv('LOGIN', password)
  const target = { ...memoryTarget, login: { password: 'env:LOGIN' }, ...keys }
  const runDir = makeRunFolder({ name: 'test', out: temporaryFolder() })
  return beginRun(startClock(), { runDir, target, seed: 1, scenarios: [], without: [], until: [], defects: [] })
}

function allIn(folder: string): string {
  const files = globSync('**/*.*', { cwd: folder })
  return files.map(file => file + readFileSync(join(folder, file), 'latin1')).join()
}

test('the context, the history and the evidence are masked as they are written', async () => {
  const command = 'ldap test ldap://reader:Orchid7731x@directory.invalid'
  using run = begin('tulip-4711', { versionCommand: command })
  const { context, contextPath, history } = run
  const said = 'kept: tulip-4711 Orchid7731x'
  history.append({ type: 'step', step: 's#1', phase: 'end', title: command, observed: said })
  const samples = new SampleWriter(context.historyPath, history.masks)
  samples.emit({ t: 1, probe: 'status', value: { said } })
  await samples.flush()
  const evidence = new EvidenceFolder(context.evidenceDir, 's', history.masks)
  await evidence.keepNotes(1, 'copy tulip-4711', [{ title: 'output', text: () => said }], 'pass')
  evidence.keep(1, 'packets', { title: 'packets', content: Buffer.from(said), contentType: 'x/pcap', ending: 'pcap' })

  expect(allIn(context.runDir)).not.toMatch(/tulip-4711|Orchid7731x/)
  expect(allIn(context.runDir).match(/kept: /g)).toHaveLength(4)
  expect(readRunContext(contextPath).target.versionCommand).toBe(command)
  expect([context.runDir, dirname(contextPath)].map(folder => statSync(folder).mode & 0o777)).toEqual([0o700, 0o700])
})

test.for(['primary-node', 'active'])('the password %s stays in the data that the run judges', password => {
  using run = begin(password)
  const data = { node: 'primary-node', value: { role: 'active' } }
  run.history.append(
    { type: 'sample', probe: 'status', ...data },
    { type: 'step', step: 's#1', phase: 'end', title: 'log in', observed: `sent ${password}` },
  )
  expect(readHistory(run.context.historyPath).slice(1)).toMatchObject([data, { observed: 'sent [redacted]' }])
})

test('a plain word in an error, and a token from the moment it is learnt, are masked as they are written', () => {
  using run = begin('refused')
  const errors = ['refused', 'exit code 1: no user with refused', 'exit code 1: Zq81-token has expired']
  run.history.masks.learn?.('Zq81-token')
  run.history.append(...errors.map(error => ({ type: 'sample', probe: 'status', error }) as const))
  expect(readHistory(run.context.historyPath).slice(1)).toMatchObject(
    ['refused', 'exit code 1: no user with [redacted]', 'exit code 1: [redacted] has expired'].map(error => ({
      error,
    })),
  )
})

test.for([
  ['user:password', 'curl -sf -u "$AUTH" http://lab', '[redacted]'],
  ['user:Orchid7731x', 'curl -sf -u ${AUTH} http://lab', 'user:[redacted]'],
  ['lab:8080', 'curl -sf -u reader:Orchid7731x http://$AUTH', 'lab:8080'],
])('the variable %s is a secret only if a command sends it as one', ([AUTH, read, written]) => {
  using run = begin('tulip-4711', { onThisHost: { env: { AUTH }, read } })
  expect(readRunContext(run.identity.contextPath).target).toMatchObject({ onThisHost: { env: { AUTH: written } } })
})

test.for([true, false])('the unmasked files outlive the run only if it needs healing: %s', needsHealing => {
  const run = begin('tulip-4711')
  if (needsHealing) registerRun({ ...run.identity, run: 'test', target: 'lab', journalPath: run.context.journalPath })
  run[Symbol.dispose]()
  expect(existsSync(run.contextPath)).toBe(needsHealing)
})
