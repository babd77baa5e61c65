// What clients have deleted stays deleted, whoever runs the management VM then: its image has to tell of that as well.
import { AccessError } from '../../access.ts'
import { longTimeouts } from '../../access/exchange.ts'
import { message } from '../../message.ts'
import type { Zstack } from './expectations.ts'

const check = 'no-acknowledged-zone-lost'

/** Makes a zone and deletes it again; its name. */
export async function makeAndDelete({ api, newZone, story }: Zstack): Promise<string> {
  const name = newZone('deleted')
  await story.expect(message('step.made-and-deleted', '{zone} is made and deleted', { zone: name }), {
    check,
    expected: 'both are acknowledged',
    acts: true,
    look: async signal => {
      const made = await api.change('POST', '/zones', { params: { name } }, longTimeouts)
      const [zone] = made.state === 'done' ? await zonesCalled(name, { api }, signal) : []
      const deleted =
        zone && (await api.change('DELETE', `/zones/${zone.uuid}?deleteMode=Permissive`, undefined, longTimeouts))
      // Nothing was lost yet: it was not tried.
      for (const outcome of [made, deleted])
        if (outcome && outcome.state !== 'done') throw new AccessError('broken', `${name}: ${outcome.why}`)
      return {
        value: name,
        satisfied: zone !== undefined,
        observed: zone ? 'both are' : 'it is not listed',
      }
    },
  })
  return name
}

/** Expects a deleted zone to stay deleted. */
export async function expectStillDeleted({ api, story }: Zstack, name: string): Promise<void> {
  await story.expect(message('step.which-was-deleted', '{zone}, which was deleted', { zone: name }), {
    check,
    expected: 'it is not listed',
    look: async signal => {
      const found = await zonesCalled(name, { api }, signal)
      return { value: found, satisfied: found.length === 0, observed: found.length === 0 ? 'it is not' : 'it is back' }
    },
  })
}

function zonesCalled(name: string, { api }: Pick<Zstack, 'api'>, signal: AbortSignal): Promise<{ uuid: string }[]> {
  return api.read<{ uuid: string }>(`/zones?q=${encodeURIComponent(`name=${name}`)}`, longTimeouts, signal)
}
