// What leaves no cluster runs last, on a real cluster only when that is said, and never where the cluster is to be
// handed back.
import { expect, test } from 'vitest'
import { chooseFor, leftOut, type ScenarioSelection } from '../../../app/catalogue/choose.ts'

const chosen = async (real: string | undefined, asked: ScenarioSelection, names: string[] = []): Promise<string[]> =>
  (await chooseFor(names, { system: 'ssm', real: real === undefined ? real : { name: real } }, asked)).map(
    ({ id }) => id,
  )

test('a twin may be destroyed, last', async () => {
  const all = await chosen(undefined, {})
  expect(all.at(-1)).toBe('ssm/teardown')
  expect(await chosen(undefined, {}, ['teardown', 'stale-standby'])).toEqual(['ssm/stale-standby', 'ssm/teardown'])
})

test('a real cluster only with --destroy', async () => {
  expect(await chosen('production', {})).not.toContain('ssm/teardown')
  expect(await chosen('production', {})).not.toContain('ssm/deploy')
  expect((await chosen('production', { destroy: true })).at(-1)).toBe('ssm/teardown')
  await expect(chosen('production', {}, ['ssm/teardown'])).rejects.toThrow(
    'ssm/teardown destroys the cluster: to run it on production, add --destroy',
  )
})

test('a cluster that is wanted again is not destroyed for good, and what was left out is told', async () => {
  await expect(chosen('production', { destroy: true, repeat: 2 })).rejects.toThrow(
    'after ssm/teardown there is no cluster for a second run',
  )
  const kept = await chooseFor([], { system: 'ssm', real: undefined }, { keep: true })
  expect((await leftOut(kept, 'ssm')).map(({ id }) => id)).toEqual(['ssm/teardown'])
  expect(await chosen(undefined, { keep: true }, ['teardown'])).toEqual(['ssm/teardown'])
})

test('a short run takes what every change is tested with, and what is asked for', async () => {
  const short = await chooseFor([], { system: 'ssm', real: undefined }, { short: true })
  expect(short.map(({ id }) => id)).toEqual(['ssm/failover-and-failback'])
  expect(await leftOut(short, 'ssm', { short: true })).toContainEqual({
    id: 'ssm/certificate-expired',
    why: 'which --short leaves out',
  })
  expect(await chosen(undefined, { short: true }, ['certificate-expired'])).toEqual(['ssm/certificate-expired'])
  await expect(chooseFor([], { system: 'described', real: undefined }, { short: true })).rejects.toThrow(
    '--short leaves out all scenarios of generic',
  )
})

test('what is to be handed back is not destroyed', async () => {
  const all = await chosen(undefined, { handBack: true })
  expect(all.at(-1)).toBe('ssm/hand-back')
  expect(all).not.toContain('ssm/teardown')
  expect(all).toContain('ssm/deploy')
  await expect(chosen('production', { handBack: true, destroy: true })).rejects.toThrow('cannot be combined')
  await expect(chosen(undefined, { handBack: true }, ['teardown'])).rejects.toThrow('leaves no cluster to hand back')
  await expect(chosen(undefined, {}, ['hand-back'])).rejects.toThrow(
    'ssm/hand-back cannot run by itself: add --hand-back',
  )
  await expect(chooseFor([], { system: 'zstack', real: undefined }, { handBack: true })).rejects.toThrow(
    'zstack has no hand-back scenario: run without --hand-back',
  )
})

test('all scenarios for any cluster upgrade real peers for good only with --destroy', async () => {
  const of = async (names: string[], asked: ScenarioSelection) =>
    (await chooseFor(names, { system: 'expressway', real: { name: 'edge' } }, asked)).map(({ id }) => id)
  expect((await of(['any'], {})).filter(id => id.includes('upgrade'))).toEqual([])
  expect(await of(['any'], { destroy: true })).toContain('any/upgrade')
  await expect(of(['any', 'any/upgrade'], {})).rejects.toThrow('to run it on edge, add --destroy')
  await expect(of(['any/upgrade'], { queued: true })).rejects.toThrow(
    'reserve that cluster and use `haywire run --destroy`',
  )
})
