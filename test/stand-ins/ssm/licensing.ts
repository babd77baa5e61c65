// What products send to the VIP, and what it does to the instances and licences of an account. The real protocol is not
// public: only its address and its effects on the pages are known.
import type { Cluster } from './cluster.ts'
import type { Change, Database, Row } from './database.ts'
import { settings } from './settings.ts'
import type { Answer, Request } from './web.ts'

export async function fromProduct({ body }: Request, cluster: Cluster, database: Database): Promise<Answer> {
  const { message, name, type, token, uses } = body as Record<string, string> & { uses: Record<string, number> }
  const key = String(name)
  const known = database.row('products', key)
  const owner = message === 'register' ? database.row('tokens', String(token)) : known
  if (!owner) return { status: 403, json: { error: 'The token or the product instance is not valid' } }
  const { account, virtualAccount } = owner
  const contacted = new Date().toISOString()
  const row = message === 'deregister' ? null : { account, virtualAccount, name, type, contacted, uses }
  const counts = (product: Row | null | undefined, licence: string): number =>
    (product?.uses as Record<string, number> | undefined)?.[licence] ?? 0
  const licences = Object.keys(uses).map((licence): Change => {
    const was = database.row('licenses', licence) ?? { account, virtualAccount, name: licence, purchased: 0, inUse: 0 }
    const inUse = Number(was.inUse) - counts(known, licence) + counts(row, licence)
    return { table: 'licenses', key: licence, row: inUse > 0 || was.purchased ? { ...was, inUse } : null }
  })
  await cluster.commit([{ table: 'products', key, row }, ...licences])
  return { status: 200, json: { account, virtualAccount } }
}

/** What a broken server forgets when it takes over. */
export function lostAtTakeover(database: Database): Change[] {
  const all = (table: string, row: (was: Row) => Row | null): Change[] =>
    database.rows(table).map(was => ({ table, key: String(was.name), row: row(was) }))
  if (settings.broken === 'loses-usage') return all('licenses', was => ({ ...was, inUse: 0 }))
  const failsBack = settings.me.name === 'primary-node'
  return settings.broken === 'loses-instances' && failsBack ? all('products', () => null).slice(-1) : []
}
