// One setting, as a peer's console shows it.
import { message } from '../../message.ts'
import type { Promised } from '../expectations.ts'
import type { Expressway, Nodes } from './expectations.ts'

/** Each has that value. */
export function expectSetting(
  expressway: Expressway,
  nodes: Nodes,
  path: string,
  value: string,
  { check = 'configuration-follows-the-primary', ...promised }: Promised & { check?: string } = {},
): Promise<void> {
  const { console, patience } = expressway
  return expressway.bySurface(nodes, {
    title: node => message('step.setting-on-node', '{setting} on {node}', { setting: path, node }),
    check,
    expected: value,
    within: patience.copy,
    ...promised,
    surfaces: {
      console: ['settings', async (node, signal) => (await console.settings(node, path, signal))[0]?.value ?? ''],
    },
    judge: seen => ({ satisfied: seen === value, observed: seen || 'none' }),
  })
}
