// A target of one node on loopback with these endpoints, read as a user's file is.
import { readTargetText } from '../../../../app/targets/target-file.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'

const ssh = '{ host: 127.0.0.1, user: root, hostKey: ssh-ed25519 AAAA, agent: true }'

/** `endpoints` is YAML in flow style, without the outer braces. */
export function targetWith(endpoints: string, ...more: string[]): GenericTarget {
  const lines = [
    'name: lab',
    'system: described',
    `nodes: [{ name: n1, addresses: { public: 127.0.0.1 }, ssh: ${ssh} }]`,
    `endpoints: { ${endpoints} }`,
    ...more,
  ]
  return readTargetText(Buffer.from(lines.join('\n')), 'lab.yaml') as GenericTarget
}
