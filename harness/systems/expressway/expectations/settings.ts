// Asserts the value of one setting on a peer's console.
import { message } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import type { Nodes } from './surfaces.ts'
import { knownWord } from '../parse/wording.ts'

const switches = ['On', 'Off']

/** Expects the setting at `path` to have `value` on each of `nodes`. */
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
      console: [
        'settings',
        async (node, signal) => {
          const [setting] = await console.settings(node, path, signal)
          const seen = setting?.value ?? ''
          return seen !== '' && switches.includes(value) ? knownWord(seen, switches) : seen
        },
      ],
    },
    judge: seen => ({ satisfied: seen === value, observed: seen || 'none' }),
  })
}
