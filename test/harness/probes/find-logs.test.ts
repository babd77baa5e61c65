// A log that does not exist is never taken for one without errors. systemctl and journalctl are mocks.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { unseenOn } from '../../../app/catalogue/capabilities.ts'
import { noteAbsentLogs } from '../../../app/scenario/may-begin.ts'
import { scenariosOf } from '../../../harness/check.ts'
import { noLogErrors } from '../../../harness/checks/recovery/no-log-errors.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { ProductLogs } from '../../../harness/probes/logs.ts'
import { commandTests } from '../../../harness/systems/generic/command-tests.ts'
import { productLog } from '../../../harness/systems/generic/logs.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { runFiles } from '../../run-files.ts'
import { untilEnd } from '../../until-end.ts'
import { trioWith } from '../systems/generic/trio.ts'

const systemctl = `#!/bin/sh
case $3:$5 in
  Id:db) echo Id=db.service ;;
  Id:*) echo "Id=$5" ;;
  *:db.service) echo LoadState=loaded ;;
  *) echo LoadState=not-found ;;
esac`

function clusterWith(logs: string) {
  const folder = temporaryFolder()
  for (const [name, text] of Object.entries({ systemctl, journalctl: '#!/bin/sh', 'db.log': '' }))
    writeFileSync(join(folder, name), text, { mode: 0o755 })
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
  onTestFinished(() => void vi.unstubAllEnvs())
  const keys = `onNodes: { logs: { failOn: PANIC, ${logs.replaceAll('DIR', folder)} } }`
  const target = { ...trioWith('endpoints: { web: "http://127.0.0.1/" }', keys), twin: true }
  return { target, access: new MemoryCluster({ root: localShell, target }) }
}

test.each([
  ['units: [db]', /^found db.service$/, true],
  ['units: [db, typo]', /^Error: no node has the unit typo$/, true],
  ['units: [typo]', /^Error: no node has the unit typo$/, false],
  ['units: [db, other], optional: [units]', /^found db.service$/, true],
  ['units: [other], files: [DIR/*.log], optional: [units, files]', /^found \S+db.log$/, true],
  ['units: [other], files: [DIR/no], optional: [units, files]', /^warning: logs will not be checked/, false],
])('%s', async (logs, tested, isChecked) => {
  const { target, access } = clusterWith(logs)
  expect(
    await commandTests(target)[0]
      ?.see(access as never, untilEnd())
      .catch(String),
  ).toMatch(tested)
  await noteAbsentLogs({ context: { target }, system: systemOf(target), access } as never, untilEnd())
  const why = [...unseenOn(target, { promises: [storedId('check', 'no-log-errors')] }).values()].join()
  expect(why.includes('no node has')).toBe(!isChecked)
})

test('an unknown unit is missing evidence, and an optional file is not', async () => {
  const { target, access } = clusterWith('units: [db, typo], files: [DIR/absent], optional: [files]')
  const logs = new ProductLogs({ access, history: runFiles().history, target, product: productLog(target) })
  await logs.mark(untilEnd())
  const { observed } = await logs.collect(untilEnd(), () => ({}) as never)
  expect(observed).toMatch(/n1: journal[^;]*typo[^;]*it was not found/)
  expect(observed).not.toContain('absent')
})

test.for([
  ['/pg/18/docker/log/postgresql-2026-01-02_030405.log', 'found /pg/18/docker/log/*.log'],
  ['/pg/18/server.20260102 (deleted)', 'found /pg/18/server.*'],
  ['', "the containers' output"],
  ['hidden', "warning: not found, and so not checked: the log of PostgreSQL's logging collector on n1"],
])("in containers, the logging collector's file is %j", async ([stdout = '', tested]) => {
  const machines = clusterWith('files: [DIR/absent], optional: [files]').target
  const target = { ...machines, nodes: machines.nodes.map(node => ({ ...node, container: { name: node.name } })) }
  const access = new MemoryCluster({ root: { run: () => localShell.run(`echo '${stdout}'`) }, target })
  expect(await commandTests(target)[0]?.see(access as never, untilEnd())).toContain(tested)
})

/** What the check makes of the logs that were collected. */
async function outcomeOn(target: GenericTarget, access: MemoryCluster): Promise<string[]> {
  const { history, folder } = runFiles()
  const product = productLog(target)
  await noteAbsentLogs({ context: { target }, system: systemOf(target), access } as never, untilEnd())
  expect(target.unwatched?.logs).toBeUndefined()
  const logs = new ProductLogs({ access, history, target, product })
  await logs.mark(untilEnd())
  await logs.collect(untilEnd(), () => ({}) as never)
  const samples = readHistory(join(folder, 'history.jsonl')).filter(({ type }) => type === 'sample')
  const [view] = scenariosOf([
    { t: 0, type: 'run', target: { nodes: target.nodes } },
    { t: 0, type: 'scenario', scenario: 's', phase: 'begin', logs: product.lists },
    ...samples,
  ] as never)
  const unchecked = noLogErrors.unwatched?.(view!)
  const { verdict, why } = noLogErrors.judge(view!)
  const notes = noLogErrors.measure?.(view!).caveats ?? []
  return [unchecked === undefined ? `${verdict}: ${why}` : `not checked: ${unchecked}`, ...notes]
}

test.for<[string, string, RegExp]>([
  ['true', 'ready', /^pass/],
  ['echo hidden', 'ready', /^not checked: n1: the log of PostgreSQL's logging collector was not found\. Name/],
  ['echo hidden', 'PANIC', /^fail: .*n1 logged a fatal line/],
  ['echo /pg/log/1.log', 'ready', /^not checked: n1: \/pg\/log\/\*\.log was not found/],
  ['echo gone >&2; false', 'ready', /^unknown: n1: the product's log could not be read: the search .* failed: gone$/],
  ['echo gone >&2; false', 'PANIC', /^fail: .*n2 logged a fatal line/],
])('the search in one container runs %j, and all print %j', async ([search, text, expected]) => {
  const machines = clusterWith('files: [DIR/absent], optional: [files]').target
  const target = { ...machines, nodes: machines.nodes.map(node => ({ ...node, container: { name: node.name } })) }
  const access = Object.assign(new MemoryCluster({ target }), {
    root: (node: string) => ({
      run: (script: string, options: object) =>
        localShell.run(script.includes('logger') ? (node === 'n1' ? search : 'true') : script, options),
    }),
    container: () => ({ output: async () => [{ wallMs: Date.now(), text }] }),
  })
  expect((await outcomeOn(target as never, access))[0]).toMatch(expected)
})

test.for<[object, unknown[]]>([
  [{ onNodes: { logs: { units: ['db'], files: [] } } }, [expect.stringMatching(/^pass/)]],
  [{ onNodes: { logs: { units: ['typo'], files: [] } } }, [expect.stringMatching(/^not checked: n2: typo was not/)]],
  [
    { role: 'proxy' },
    [
      expect.stringMatching(/^pass.*n2: none of the product's logs$/),
      'the logs of n2 were not checked: none was found (name them in `onNodes.logs`)',
    ],
  ],
])('a machine with %j', async ([own, expected]) => {
  const usual = clusterWith('units: [db]').target
  const target = { ...usual, nodes: usual.nodes.map(node => (node.name === 'n2' ? { ...node, ...own } : node)) }
  expect(await outcomeOn(target, new MemoryCluster({ root: localShell, target }))).toEqual(expected)
})
