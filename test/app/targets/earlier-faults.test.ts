// A run does not start on a cluster whose journal has an open fault.
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { requireNoEarlierFaults } from '../../../app/targets/earlier-faults.ts'
import { registerRun } from '../../../harness/host/run-registry.ts'
import { runFiles } from '../../run-files.ts'

test('an open fault blocks only its own cluster, and only until it is proven gone', () => {
  const { folder, journal } = runFiles()
  vi.stubEnv('XDG_STATE_HOME', folder)
  onTestFinished(() => void vi.unstubAllEnvs())
  const owner = { pid: 1, startTime: '0' }
  const contextPath = join(folder, 'context.json')
  registerRun({ run: 'first', target: 'pair', contextPath, journalPath: journal.path, harness: owner })
  const lease = { type: 'lease', id: 'a', by: 'harness' } as const
  const fault = { kind: 'custom', node: 'fw-b', title: 'port on fw-b', parameters: {} }
  journal.append({ ...lease, phase: 'requested', owner, fault, deadlineNs: '0', deadlineUtc: new Date().toISOString() })
  journal.append({ ...lease, phase: 'healed' })
  expect(() => requireNoEarlierFaults('pair')).toThrow(
    'an earlier run on pair is not healed:\n- port on fw-b (first)\nRun `haywire heal pair` first.',
  )
  expect(() => requireNoEarlierFaults('other')).not.toThrow()
  journal.append({ ...lease, phase: 'proven-healed' })
  expect(() => requireNoEarlierFaults('pair')).not.toThrow()
})
