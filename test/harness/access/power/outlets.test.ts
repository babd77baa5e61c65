// A node with two power supplies is off when both are off, and healed when both are on.
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openAccess } from '../../../../harness/access/index.ts'
import { powerOffKind } from '../../../../harness/faults/node/power-off.ts'
import { memoryTarget } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'
import { untilEnd } from '../../../until-end.ts'

const node = 'primary-node'

/** An outlet is on if its file exists. Like the standard agents, it reports ON if any outlet of a list is on. */
const agent = `#!/bin/sh
cd "\${0%/*}"
while IFS== read -r name value; do
  case $name in plug|port) outlets=$(echo "$value" | tr ',;' '  ') ;; action) action=$value ;; esac
done
for outlet in $outlets; do
  [ $action != status ] || { [ -e $outlet ] && exit 0; continue; }
  rm slow-$outlet 2>/dev/null && echo 'Connection timed out' >&2 && exit 1
  [ -e locked-$outlet ] && echo 'Outlet is locked' >&2 && exit 1
  if [ $action = on ]; then touch $outlet; else rm -f $outlet; fi
done
[ $action != status ] || exit 2`

const byAgent = (plug: unknown) => (folder: string) => ({
  driver: 'fence-agent',
  agent: join(folder, 'agent'),
  plugs: { [node]: plug },
  settleMs: 30_000,
})
const byCommands = (status: string) => (folder: string) => ({
  driver: 'commands',
  folder,
  status,
  on: 'touch 2\ntest ! -e locked-3\ntouch 3',
  off: 'rm -f 2 3',
})
const eachOutlet = 'for n in 2 3; do [ -e $n ] && echo on || echo off; done'

function pdu(driver: (folder: string) => object, ...files: string[]) {
  const { folder } = runFiles()
  for (const file of ['agent', ...files]) writeFileSync(join(folder, file), agent, { mode: 0o755 })
  const access = { ...openAccess({ ...memoryTarget, power: driver(folder) } as never), knock: async () => 'accepts' }
  const lit = (): string[] => readdirSync(folder).filter(Number)
  return { folder, lit, power: access.power(node), context: { access, signal: untilEnd() } as never }
}

test('an agent that times out between two outlets is asked again', async () => {
  const { folder, power, lit } = pdu(byAgent('2,3'), 'slow-3')
  await power.on(untilEnd())
  expect([lit(), existsSync(join(folder, 'slow-3'))]).toEqual([['2', '3'], false])
  await power.off(untilEnd())
  expect([lit(), await power.status(untilEnd())]).toEqual([[], 'off'])
})

test.for([
  ['an agent', byAgent({ port: '3; 2', plug_separator: ';' })],
  ['commands', byCommands(eachOutlet)],
  ['commands with one state', byCommands('[ -e 2 -o -e 3 ] && echo on || echo off')],
] as const)('%s: an outlet that stays off fails the heal, and the next heal switches it on', async ([, driver]) => {
  const { folder, context, lit } = pdu(driver, 'locked-3')
  await expect(powerOffKind.heal({}, node, context)).rejects.toThrow('exited with 1')
  expect(lit()).toEqual(['2'])
  await expect(powerOffKind.heal({}, node, context)).rejects.toThrow('exited with 1')
  rmSync(join(folder, 'locked-3'))
  await powerOffKind.heal({}, node, context)
  expect(lit()).toEqual(['2', '3'])
})

test.for([
  ['an agent', byAgent('2,3')],
  ['commands', byCommands(eachOutlet)],
] as const)('%s: a node on one of its outlets is on, but neither ready nor healed', async ([, driver]) => {
  const { power, context, lit } = pdu(driver, '2')
  expect(await power.status(untilEnd())).toBe('on')
  await expect(powerOffKind.prepare?.({}, node, context)).rejects.toThrow('which a heal would switch on')
  expect(await powerOffKind.proveHealed({}, node, context)).toMatchObject({ proven: true })
  expect(lit()).toEqual(['2', '3'])
})
