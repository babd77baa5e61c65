// `target check` warns about a running service that would not start at boot, unless the target has `afterBoot`.
import { expect, test } from 'vitest'
import type { Access, Shell } from '../../../../harness/access.ts'
import { booting } from '../../../../harness/systems/generic/booting.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { localShell } from '../../../local-shell.ts'
import { untilEnd } from '../../../until-end.ts'
import { pair } from './pair.ts'

const systemctl = `systemctl() {
  case "$*" in is-active*pacemaker) return 3 ;; is-enabled*web) echo enabled ;; is-enabled*) echo disabled ;; esac
}`
const shell: Shell = { ...localShell, run: command => localShell.run(`${systemctl}\n${command}`) }

test.each([
  [{ services: ['web', 'db'] }, `not enabled at boot: ${pair.nodes.map(({ name }) => `db on ${name}`).join('; ')}\n`],
  [{ services: ['web'] }, 'not set; no service was found disabled at boot'],
  [{ services: ['db'], afterBoot: 'false' }, 'it will run after each boot of a node (not run now)'],
])('%j', async (onNodes, expected) => {
  const target = { ...pair, onNodes }
  const access = { target, root: () => shell, console: () => shell } as unknown as Access<GenericTarget>
  expect(await booting.trials?.(target)[0]?.see(access, untilEnd())).toContain(expected)
})
