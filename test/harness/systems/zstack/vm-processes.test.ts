// Steps that search a host for a business VM's process tell "no process" from "pgrep did not work".
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readHistory } from '../../../../harness/history/history.ts'
import { Story } from '../../../../harness/scenario/steps/story.ts'
import { expectGoOn, expectProcess } from '../../../../harness/systems/zstack/expectations/business-vms.ts'
import { expectNoSuite } from '../../../../harness/systems/zstack/expectations/installing.ts'
import { localShell } from '../../../local-shell.ts'
import { runFiles } from '../../../run-files.ts'

const host = { name: 'nfs-1', addresses: { management: '192.0.2.1' } }
const vm = { uuid: '0123456789abcdef0123456789abcdef', name: 'web', state: 'Running', hostUuid: 'host' }

describe.each([
  ['expectProcess', zstack => expectProcess(zstack, vm)],
  ['expectGoOn', zstack => expectGoOn(zstack, host, [vm], async () => undefined)],
])('%s', (_, step) => {
  test.each([
    ['finds the process', { code: 0, stdout: '4711\n', stderr: '' }, 'pass', expect.any(String)],
    ['finds no process', { code: 1, stdout: '', stderr: '' }, 'fail', expect.any(String)],
    [
      'is not installed',
      { code: 127, stdout: '', stderr: 'sh: 1: pgrep: not found\n' },
      'unknown',
      expect.stringContaining(
        'cannot list the VM processes on nfs-1: pgrep exited 127 (sh: 1: pgrep: not found). Check that procps is installed.',
      ),
    ],
    ['fails', { code: 3, stdout: '', stderr: 'out of memory' }, 'unknown', expect.stringContaining('pgrep exited 3')],
  ])('when pgrep %s', async (_, pgrep, outcome, observed) => {
    const { zstack, lastStep } = clusterWith(pgrep)
    const [{ status }] = await Promise.allSettled([step(zstack)])
    expect(lastStep()).toMatchObject({ outcome, observed })
    expect(status).toBe(outcome === 'pass' ? 'fulfilled' : 'rejected')
  })
})

/** A cluster whose platform reports the VM as running, and whose host answers every command with `pgrep`. */
function clusterWith(pgrep) {
  const { history, folder } = runFiles()
  const { signal } = new AbortController()
  const hosts = [{ uuid: 'host', managementIp: host.addresses.management, state: 'Enabled', status: 'Connected' }]
  return {
    zstack: {
      cluster: { target: { nodes: [host], businessVms: 'all' }, access: { root: () => ({ run: async () => pgrep }) } },
      api: {
        read: async () => [{ name: 'enable', value: 'true' }],
        readAll: async (path: string) => (path === '/hosts' ? hosts : [vm]),
        levelOf: async () => 'NeverStop',
      },
      story: new Story({ scenario: 'zstack/x', history, evidenceDir: join(folder, 'evidence'), signal, without: [] }),
      timeouts: { restarted: '1s', untouched: '0s' },
    },
    lastStep: () => readHistory(join(folder, 'history.jsonl')).findLast(({ type }) => type === 'step'),
  }
}

test('a node without pgrep is not taken for one without the HA suite', async () => {
  const { zstack, lastStep } = clusterWith(undefined)
  const withoutPrograms = { run: (command: string) => localShell.run(`PATH=/nonexistent\n${command}`) }
  Object.assign(zstack.cluster.access, { console: () => withoutPrograms })
  Object.assign(zstack.timeouts, { rejoined: '1s' })
  await expect(expectNoSuite(zstack, host, [])).rejects.toThrow()
  expect(lastStep()).toMatchObject({ outcome: 'unknown' })
})
