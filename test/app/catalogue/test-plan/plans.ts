// Writes the plan files and targets of the tests.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { readTargetText } from '../../../../app/targets/target-file.ts'

export const labText = `name: lab
system: generic
nodes:
  - { name: a, site: east, addresses: { public: 192.0.2.1, sync: 198.51.100.1 }, ssh: root@192.0.2.1 }
  - { name: b, site: west, addresses: { public: 192.0.2.2, sync: 198.51.100.2 }, ssh: root@192.0.2.2 }
  - { name: c, site: west, addresses: { public: 192.0.2.3, sync: 198.51.100.3 }, ssh: root@192.0.2.3 }
devices: [{ name: switch, ssh: root@192.0.2.9 }]
endpoints: { web: 'http://192.0.2.10/' }
onNodes: { isPrimary: ./primary, healthCheck: ./healthy, stop: ./stop, start: ./start, wipe: ./wipe, isEmpty: ./empty }
checks: { status: { command: ./status } }
faults: { switchover: ./switch }
capabilities: { nft: true }
power: { driver: commands, status: ./vm status, on: ./vm on, off: ./vm off }
`

export const lab = readTargetText(Buffer.from(labText), 'lab.yaml')

export function fileWith(content: string | Buffer, name = 'plan.yaml'): string {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => folder.remove())
  writeFileSync(join(folder.path, name), content)
  return join(folder.path, name)
}

/** The first case is on line 3. */
export function planWith(...cases: string[]): string {
  return fileWith(`plan: Acceptance\ncases:\n${cases.map(one => `  - { ${one} }\n`).join('')}`)
}

/** `steps` are separated by semicolons. The first is on line 6. */
export function caseWith(steps: string): string {
  const lines = steps.split('; ').map(step => `      - { ${step} }\n`)
  return fileWith(`plan: Acceptance\ncases:\n  - id: 1\n    title: One\n    steps:\n${lines.join('')}`)
}
