// Scenario steps that verify that a deleted zone stays deleted after a failover of the management VM.
import { AccessError } from '../../../access.ts'
import { longTimeouts } from '../../../access/http/exchange.ts'
import { message } from '../../../message.ts'
import type { Zstack } from './expectations.ts'
import { storedId } from '../../../history/stored-ids.ts'

const check = storedId('check', 'no-data-loss', 'zstack')

/** Creates a zone, deletes it and returns its name. */
export async function makeAndDelete({ api, newZone, story }: Zstack): Promise<string> {
  const name = newZone('deleted')
  await story.expect(message('step.made-and-deleted', 'create and delete {zone}', { zone: name }), {
    check,
    expected: 'both requests are acknowledged',
    acts: true,
    look: async signal => {
      const made = await api.change('POST', '/zones', { params: { name } }, longTimeouts)
      const [zone] = made.state === 'done' ? await zonesCalled(name, { api }, signal) : []
      const deleted =
        zone && (await api.change('DELETE', `/zones/${zone.uuid}?deleteMode=Permissive`, undefined, longTimeouts))
      // A failed request is not data loss, so the result is unknown.
      for (const outcome of [made, deleted])
        if (outcome && outcome.state !== 'done') throw new AccessError('broken', `${name}: ${outcome.why}`)
      return {
        value: name,
        satisfied: zone !== undefined,
        observed: zone ? 'both were acknowledged' : 'the new zone is not listed',
      }
    },
  })
  return name
}

/** Expects a deleted zone to stay deleted. */
export async function expectStillDeleted({ api, story }: Zstack, name: string): Promise<void> {
  await story.expect(message('step.which-was-deleted', 'the deleted zone {zone}', { zone: name }), {
    check,
    expected: 'it is not listed',
    look: async signal => {
      const found = await zonesCalled(name, { api }, signal)
      return {
        value: found,
        satisfied: found.length === 0,
        observed: found.length === 0 ? 'it is not listed' : 'it is listed again',
      }
    },
  })
}

function zonesCalled(name: string, { api }: Pick<Zstack, 'api'>, signal: AbortSignal): Promise<{ uuid: string }[]> {
  return api.read<{ uuid: string }>(`/zones?q=${encodeURIComponent(`name=${name}`)}`, longTimeouts, signal)
}
