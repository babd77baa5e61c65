// Creates and reads zones through the API. Zones are stored in the platform's database, inside the VM's image.
import { brisk, longTimeouts } from '../../../access/http/exchange.ts'
import type { CreateAnswer, Writer, RecordReader } from '../../../workload/workload.ts'
import { ZstackApi, type ApiLogin } from '../access/api.ts'
import { zones } from './writes.ts'

export interface Zone {
  uuid: string
  name: string
  description?: string | null
}

/** Zones are deleted in parallel, because deleting a few thousand one at a time would take half an hour. */
const removedAtOnce = 8

export class ZstackZones implements Writer {
  readonly writes = zones
  /**
   * A zone's description: `maxLength = 2048` in APICreateZoneMsg.java of zstackio/zstack. Its tables are in MySQL's
   * `utf8` (conf/db), which has no characters beyond U+FFFF.
   */
  readonly field = { longest: 2048, excluded: /[\u{10000}-\u{10FFFF}]/u }
  readonly #api: ZstackApi

  constructor(target: ApiLogin) {
    this.#api = new ZstackApi(target)
  }

  logIn(signal: AbortSignal): Promise<void> {
    return this.#api.logIn(longTimeouts, signal)
  }

  async create(name: string, description?: string): Promise<CreateAnswer> {
    const outcome = await this.#api.change('POST', '/zones', { params: { name, description } }, brisk)
    if (outcome.state === 'done') return { phase: 'ok' }
    return { phase: outcome.state === 'refused' ? 'fail' : 'info', error: outcome.why }
  }

  readers(): RecordReader[] {
    return [
      {
        node: 'api',
        forClients: true,
        read: async (prefix, signal) => (await zonesCalled(prefix, this.#api, signal)).map(({ name }) => name),
        readContent: (prefix, signal) => this.records(prefix, signal),
      },
    ]
  }

  async records(prefix: string, signal: AbortSignal): Promise<{ name: string; content: string }[]> {
    const found = await zonesCalled(prefix, this.#api, signal, 'uuid,name,description')
    return found.map(({ name, description }) => ({ name, content: description ?? '' }))
  }

  async remove(
    prefix: string,
    signal: AbortSignal,
    gone?: () => void,
  ): Promise<{ removed: number; left: number; why?: string }> {
    const found = await zonesCalled(prefix, this.#api, signal)
    const waiting = [...found]
    let why: string | undefined
    const removeSome = async (): Promise<void> => {
      for (let zone = waiting.pop(); zone && !signal.aborted; zone = waiting.pop()) {
        const outcome = await this.#api.change(
          'DELETE',
          `/zones/${zone.uuid}?deleteMode=Permissive`,
          undefined,
          longTimeouts,
        )
        if (outcome.state === 'done') gone?.()
        else why ??= outcome.why
      }
    }
    await Promise.all(Array.from({ length: removedAtOnce }, removeSome))
    signal.throwIfAborted()
    const left = (await zonesCalled(prefix, this.#api, signal)).length
    return { removed: found.length - left, left, ...(why === undefined ? {} : { why }) }
  }

  close(): Promise<void> {
    return this.#api.close()
  }
}

/** Finds the zones with this exact prefix. The database's own match ignores case and treats `_` as a wildcard. */
export async function zonesCalled(
  prefix: string,
  api: ZstackApi,
  signal: AbortSignal,
  fields = 'uuid,name',
): Promise<Zone[]> {
  const query = `q=${encodeURIComponent(`name~=${prefix}%`)}&fields=${fields}`
  const found = await api.readAll<Zone>('/zones', { query, patience: longTimeouts, signal })
  return found.filter(({ name }) => name.startsWith(prefix))
}
