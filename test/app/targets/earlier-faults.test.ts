// A run does not start on a cluster whose journal has an open fault.
import { expect, onTestFinished, test, vi } from 'vitest'
import { requireNoEarlierFaults } from '../../../app/targets/earlier-faults.ts'
import { registerRun } from '../../../harness/host/run-registry.ts'
import { placesOf } from '../../../app/targets/places.ts'
import { context } from '../../doomed.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'

test('an open fault blocks only its own nodes, under any name, until it is proven gone', async () => {
  const { folder, journal } = runFiles()
  vi.stubEnv('XDG_STATE_HOME', folder)
  onTestFinished(() => void vi.unstubAllEnvs())
  const owner = { pid: 1, startTime: '0' }
  const contextPath = context(folder, { ...memoryTarget, twin: false })
  registerRun({ run: 'first', target: 'pair', contextPath, journalPath: journal.path, harness: owner })
  const lease = { type: 'lease', id: 'a', by: 'harness' } as const
  const fault = { kind: 'custom', node: 'fw-b', title: 'port on fw-b', parameters: {} }
  journal.append({ ...lease, phase: 'requested', owner, fault, deadlineNs: '0', deadlineUtc: new Date().toISOString() })
  journal.append({ ...lease, phase: 'healed' })
  const refusal = 'an earlier run on pair is not healed:\n- port on fw-b (first)\nRun `haywire heal pair` first.'
  const places = await placesOf({ twin: false, nodes: memoryTarget.nodes.slice(1) })
  await expect(requireNoEarlierFaults({ name: 'pair', places: [] })).rejects.toThrow(refusal)
  await expect(requireNoEarlierFaults({ name: 'copy', places })).rejects.toThrow(refusal)
  await expect(requireNoEarlierFaults({ name: 'other', places: ['198.51.100.99'] })).resolves.toBeUndefined()
  await expect(requireNoEarlierFaults({ name: 'pair', places: [], mayBeNew: true })).resolves.toBeUndefined()
  await expect(requireNoEarlierFaults({ name: 'pair', places, mayBeNew: true })).rejects.toThrow(refusal)
  journal.append({ ...lease, phase: 'proven-healed' })
  await expect(requireNoEarlierFaults({ name: 'pair', places })).resolves.toBeUndefined()
})
