// A stopped service: whether it has spoiled the run if it runs again, and what has to be started with it.
import { expect, test } from 'vitest'
import { stopService, stopServiceKind } from '../../../../harness/faults/process/stop-service.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { ScriptedMachine } from '../scripted-machine.ts'

const access = new MemoryCluster({
  root: {
    run: async () => ({ code: 0, stdout: 'Id=consul.service\nActiveState=active\n', stderr: '', tookMs: 1 }),
    stream: () => Promise.reject(new Error('no streams')),
  },
})

test.each([
  [{}, { proven: false, why: 'something else started consul: it is active' }],
  [{ untilStarted: true as const }, { proven: true, evidence: 'consul is active: the product may start it' }],
])('a service that runs again before its time, %j', async (options, expected) => {
  const { parameters, node } = stopService('primary-node', 'consul', options)
  const context = { access, lease: 'x', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  expect(await stopServiceKind.inForce?.(parameters, node, context)).toEqual(expected)
})

test('the undo on the node also starts the active units that stop with it', async () => {
  const machine = new ScriptedMachine()
  const units = {
    corosync: 'ActiveState=active\nRequiredBy=pacemaker idle\nConsistsOf=sbd',
    pacemaker: 'ActiveState=active\nBoundBy=page',
    idle: 'ActiveState=inactive',
    sbd: 'ActiveState=active\nCanStart=no\nRequiredBy=corosync',
    page: 'ActiveState=active',
  }
  for (const [id, shown] of Object.entries(units)) machine.answers[`-- '${id}'`] = `Id=${id}\n${shown}\n`
  const { parameters, node } = stopService('primary-node', 'corosync')
  const context = { access: machine, lease: 'x', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  const found = await stopServiceKind.prepare!(parameters, node, context)
  await stopServiceKind.inject(found, node, context)
  expect(machine.commands.join()).toMatch(/systemctl start\W+corosync\W+pacemaker\W+page/)
  expect(stopServiceKind.dependents?.(found)).toEqual(['pacemaker', 'page'])
})

test.for([
  ['timeout', [{ of: 'unit', units: ['db.service'], killed: 'timeout' }]],
  ['success', []],
] as const)('a stop whose result is %s', async ([result, expected]) => {
  const machine = new ScriptedMachine()
  machine.answers['systemctl show'] = `Id=db.service\nActiveState=failed\nResult=${result}\n`
  const endings: object[] = []
  const context = { access: machine, lease: 'x', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  await stopServiceKind.prove({ unit: 'db' }, 'primary-node', { ...context, stopped: one => endings.push(one) })
  expect(endings).toMatchObject(expected)
})
