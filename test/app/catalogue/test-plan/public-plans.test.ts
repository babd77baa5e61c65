// One case of each kind in six public HA test plans can be planned. public-plans/README.md has the count.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runCommand } from '../../../../app/cli/run.ts'
import { ran } from '../../../reports/verdict/commands.ts'

/** With each case, how many of the original cases are of its kind. */
const plans: [plan: string, target: string, kinds: Record<string, number>][] = [
  [
    'suse',
    'hana',
    { stop: 1, 'kill-secondary': 1, register: 4, crash: 4, 'stop-secondary': 1, 'replication-network': 1 },
  ],
  ['microsoft', 'hana', { 'built-in': 8, 'own-fault': 3, audit: 2, secondary: 2 }],
  ['microsoft-scale-out', 'hana-scale-out', { worker: 6 }],
  [
    'cts',
    'pacemaker',
    {
      SplitBrain: 4,
      Standby: 1,
      OnebyOne: 3,
      Simul: 2,
      PartialStart: 1,
      NearQuorumPoint: 1,
      MaintenanceMode: 1,
      ResourceRecover: 1,
      Reattach: 1,
      ResyncCIB: 1,
      Stonithd: 1,
    },
  ],
  ['percona', 'patroni', { stop: 2, replication: 1, switchover: 1 }],
  ['oracle', 'rac', { panic: 4, 'data-lun': 2, 'root-lun': 2 }],
  ['palo-alto', 'firewalls', { pair: 5, power: 2, cable: 3 }],
]

const fileOf = (name: string): string => join(import.meta.dirname, 'public-plans', `${name}.yaml`)

test.for(plans)('every case of %s is planned, and none is skipped', async ([plan, target, kinds]) => {
  const { code, stdout, stderr } = await ran(
    runCommand(),
    fileOf(plan),
    '--target',
    fileOf(`targets/${target}`),
    '--plan',
  )
  expect(code, stderr).toBe(0)
  expect(stdout.match(/^skipped:.*/gm)).toBeNull()
  expect(stdout.match(/^checks: /gm)).toHaveLength(Object.keys(kinds).length)
  for (const id of Object.keys(kinds)) expect(stdout).toContain(`${id}: `)
})

test('the README states their sum', () => {
  const sum = plans.flatMap(([, , kinds]) => Object.values(kinds)).reduce((a, b) => a + b)
  expect(readFileSync(join(import.meta.dirname, 'public-plans/README.md'), 'utf8')).toContain(`${sum} of 76`)
})
