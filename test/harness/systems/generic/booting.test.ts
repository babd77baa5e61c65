// A node is not booted if its service is disabled at boot, and Haywire could not start it.
import { expect, test } from 'vitest'
import type { Access, Shell } from '../../../../harness/access.ts'
import { isolate } from '../../../../harness/faults/network/isolate.ts'
import { powerOff } from '../../../../harness/faults/node/power-off.ts'
import { booting, lostAtBoot } from '../../../../harness/systems/generic/booting.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { whyReturnUnseen } from '../../../../harness/systems/hazards.ts'
import { localShell } from '../../../local-shell.ts'
import { untilEnd } from '../../../until-end.ts'
import { pair } from './pair.ts'

const [first = '', second = ''] = pair.nodes.map(({ name }) => name)
const disabled = 'Id=db.service\nSubState=running\nUnitFileState=disabled'
const web = 'Id=web.service\nSubState=running\nUnitFileState=enabled'

/** The process `dbd` runs in the unit `db`. */
function accessWith(keys: object, units: string[]): Access<GenericTarget> {
  const shellOf = (node: string): Shell => {
    const systemd = `systemctl() { echo "Id=$5.service"; }
      pgrep() { [ "$3" = dbd ] && echo 1; }
      sed() { case $3 in /proc/1/*) echo 0::/system.slice/db.service | command sed "$1" "$2" ;; *) command sed "$@" ;; esac; }`
    const shown = `echo '${units.at(node === first ? 0 : -1)}'`
    return { ...localShell, run: line => localShell.run(line.includes('Id,Type') ? shown : `${systemd}\n${line}`) }
  }
  const onNodes = { ...pair.onNodes, whole: 'pidof db', start: 'rejoin', services: ['db'], ...keys }
  return { target: { ...pair, onNodes }, root: shellOf, console: shellOf } as unknown as Access<GenericTarget>
}

test.for<[string, object, string[], boolean[]]>([
  ['disabled', {}, [disabled], [true, false]],
  ['named by its process', { services: ['other|dbd'] }, [disabled], [true, false]],
  ['Pacemaker, which fences', {}, [disabled.replace('db', 'pacemaker')], [true, true]],
  ['enabled', { services: ['web'] }, [web], [false, false]],
  ['not listed', { services: ['web'] }, [disabled], [false, false]],
  ['started by afterBoot', { afterBoot: 'rejoin' }, [disabled], [false, false]],
  ['started after the verdict', { start: 'systemctl start db' }, [disabled], [false, false]],
  ['needed by another', {}, [`${disabled}\nRequiredBy=web.service`], [false, false]],
  ['a resource', {}, [`${disabled}\nDropInPaths=/run/db.service.d/50-pacemaker.conf`], [false, false]],
  ['only on the primary', {}, [disabled, web], [false, false]],
])('a power-off and an isolation, with a service that is %s', async ([, keys, units, refused]) => {
  const access = accessWith(keys, units)
  const lost = await lostAtBoot(access, untilEnd())
  const target = { ...access.target, ...(lost && { lostAtBoot: lost }) }
  expect([powerOff(second), isolate(second)].map(fault => whyReturnUnseen(fault, target) !== undefined)).toEqual(
    refused,
  )
})

test.for<[object, string]>([
  [
    {},
    `db.service on ${second}). Add the command that rejoins it to \`onNodes\`, such as \`afterBoot: systemctl start db.`,
  ],
  [{ start: 'systemctl start db' }, 'Haywire starts them only after the verdict'],
  [{ services: ['web'] }, 'not set; no service was found disabled at boot'],
  [{ afterBoot: 'false' }, 'it will run after each boot of a node (not run now)'],
])('`target check` with %j', async ([keys, expected]) => {
  const access = accessWith(keys, [disabled])
  expect(await booting.trials?.(access.target)[0]?.see(access, untilEnd())).toContain(expected)
})
