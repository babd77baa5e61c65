// One setting, as a peer's console shows it.
import { message } from '../../message.ts'
import type { ExpectOptions } from '../expectations.ts'
import type { Expressway, Nodes } from './expectations.ts'

/** Each has that value. */
export function expectSetting(
  expressway: Expressway,
  nodes: Nodes,
  path: string,
  value: string,
  { check = 'configuration-follows-the-primary', ...options }: ExpectOptions & { check?: string } = {},
): Promise<void> {
  const { console, timeouts } = expressway
  return expressway.bySurface(nodes, {
    title: node => message('step.setting-on-node', '{setting} on {node}', { setting: path, node }),
    check,
    expected: value,
    within: timeouts.copy,
    ...options,
    surfaces: {
      console: ['settings', async (node, signal) => (await console.settings(node, path, signal))[0]?.value ?? ''],
    },
    judge: seen => ({ satisfied: seen === value, observed: seen || 'none' }),
  })
}
