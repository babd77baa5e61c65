// Only a scenario that the command names singly makes the run inconclusive by being skipped.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { runCommand } from '../../../../app/cli/run.ts'
import { WorkerCluster } from '../../../../app/run/worker-cluster.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { ran } from '../../../reports/verdict/commands.ts'

const target = `name: named-test
system: generic
nodes:
  - { name: a, ssh: { host: 127.0.0.1, port: 1, user: root } }
  - { name: b, ssh: { host: 127.0.0.1, port: 2, user: root } }
endpoints: { web: 'http://127.0.0.1:1/' }
onNodes: { isPrimary: test -e /primary, healthCheck: test -e /healthy }
`

function targetFile(limits = '{ outage: 30s }'): string {
  const file = join(temporaryFolder(), 'lab.yaml')
  writeFileSync(file, `${target}limits: ${limits}`)
  return file
}

test.for([
  { names: ['any'], askedByName: false },
  { names: ['any', 'any/link-flaps'], askedByName: true },
])('run $names records askedByName: $askedByName', async ({ names, askedByName }) => {
  const out = join(temporaryFolder(), 'run')
  const up = vi.spyOn(WorkerCluster.prototype, 'for')
  up.mockImplementation(async part => ({ target: part.target.described, down: async () => undefined }))
  onTestFinished(() => up.mockRestore())
  // The run begins its history, and ends when it cannot lock the nodes.
  const running = ran(runCommand(), ...names, '--target', targetFile(), '--yes', 'named-test', '--out', out)
  expect(await running).toMatchObject({ code: 3, stderr: expect.stringContaining('a did not confirm the lock') })
  expect(readHistory(join(out, 'history.jsonl'))[0]).toMatchObject({ plan: { askedByName } })
})

test('`any` tells what it leaves out', async () => {
  const { stderr } = await ran(runCommand(), 'any', '--target', targetFile(), '--plan', '--json')
  expect(stderr).toContain('left out: any/rejoin-with-empty-disk')
})

test.each(['--plan', '--yes=named-test'])('without an outage limit, run %s only says what to add', async flag => {
  const { code, stdout, stderr } = await ran(runCommand(), 'any/link-flaps', '--target', targetFile('{}'), flag)
  expect([code, stdout]).toEqual([2, ''])
  expect(stderr).toContain(
    'no limit is set for an outage of named-test in any/link-flaps.\n' +
      'Add the longest outage that your users can accept to the target file or the test plan:\n' +
      '  limits: { outage: 60s }',
  )
})
