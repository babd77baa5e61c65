// What a plan may do around a reboot is decided before anything runs.
import { expect, test } from 'vitest'
import { eventsOf, refusedBy } from '../../../../app/catalogue/dry-run.ts'
import { loadTestPlan } from '../../../../app/catalogue/test-plan/load.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { caseWith, lab, labText } from './plans.ts'

async function actionsOf(steps: string, target = lab): Promise<string> {
  const scenarios = await loadTestPlan(caseWith(steps), target)
  const events = (await Promise.all(scenarios.map(one => eventsOf(target, one)))).flat()
  return events
    .flatMap(event => {
      if (event.does === 'fault') return `${event.fault.kind} ${event.fault.node}`
      if (event.does === 'heal') return `heal ${event.fault.node}`
      return event.does === 'expect' && event.check === 'cluster-converges' ? 'healthy' : []
    })
    .join(', ')
}

function labWithFault(name: string): typeof lab {
  const fault = `${name}: { do: ./enter, prove: ./entered, undo: ./leave }`
  return readTargetText(Buffer.from(labText.replace('switchover: ./switch', fault)), 'lab.yaml')
}

test.for(['', '; heal: all'])('a node has recovered before the next one reboots%s', async last => {
  expect(await actionsOf(`fault: reboot, on: b; fault: reboot, on: a${last}`)).toBe(
    'graceful-reboot b, heal b, healthy, graceful-reboot a, heal a, healthy',
  )
})

test("a user's fault may last through a reboot, or be called reboot", async () => {
  expect(await actionsOf('fault: drain, on: a; fault: reboot, on: a', labWithFault('drain'))).toBe(
    'custom a, graceful-reboot a, heal a, heal a, healthy',
  )
  expect(await actionsOf('fault: reboot, on: a', labWithFault('reboot'))).toBe('custom a, heal a, healthy')
})

test.for([
  ['fault: reboot, on: a, for: 1min', 'a reboot lasts until the node is back'],
  ['fault: reboot, on: a; heal: a; check: status, within: 5s, since: heal', 'write `since: fault`'],
  ['fault: stop, on: a; fault: reboot, on: a', 'Heal "stop a gracefully" first'],
  ['fault: partition, on: a; fault: reboot, on: b', 'cannot reboot while it has another fault'],
] as const)('%s is refused', async ([steps, why]) => {
  await expect(loadTestPlan(caseWith(steps), lab)).rejects.toThrow(why)
})

test('the case is skipped on an appliance whose reboot is not described', async () => {
  const nodes = lab.nodes.map(({ root: _, ...node }) => ({ ...node, console: { prompt: 'fw>' } }))
  const target = { ...lab, nodes, devices: undefined }
  const scenarios = await loadTestPlan(caseWith('fault: reboot, on: a'), target)
  expect(await Promise.all(scenarios.map(one => refusedBy(target, one)))).toEqual([
    'reboot a: a has no Unix shell, so the target needs `onNodes.reboot` and `onNodes.uptime`',
  ])
})
