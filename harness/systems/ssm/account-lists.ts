// Virtual accounts and their descriptions, as REST lists them and as a dump of the database has them.
import type { StoredRecord } from '../../workload/workload.ts'

export interface AccountList {
  records: StoredRecord[]
  /** on all pages, if the answer says so */
  total: number
}

/** What the list looks like is not public: its accounts are the objects in it that have a name. */
export function accountsInList(body: string): AccountList {
  const said = JSON.parse(body) as unknown
  const lists = Array.isArray(said) ? [said] : Object.values(Object(said)).filter(Array.isArray)
  const records = lists
    .flat()
    .flatMap(({ name, description }: { name?: unknown; description?: unknown } = {}) =>
      typeof name === 'string' ? [{ name, content: typeof description === 'string' ? description : '' }] : [],
    )
  return { records, total: Number(Object(said).totalRecords) || records.length }
}

/**
 * A dump has a row on each line, with tabs between its values. Tables and columns are not public, so a name may be in
 * several rows. Its description is the value there that was `written`, or else the longest one.
 */
export function accountsInDump(dump: string, prefix: string, written: ReadonlyMap<string, string>): StoredRecord[] {
  const beside = new Map<string, string[]>()
  for (const row of dump.split('\n')) {
    // COPY doubles a backslash. No description has any of the control characters that it escapes as well.
    const values = row.split('\t').map(value => value.replaceAll('\\\\', '\\'))
    for (const name of values.filter(value => value.startsWith(prefix)))
      beside.set(name, [...(beside.get(name) ?? []), ...values.filter(value => value !== name)])
  }
  return [...beside].map(([name, values]) => ({
    name,
    content: values.find(value => value === written.get(name)) ?? values.sort((a, b) => b.length - a.length)[0] ?? '',
  }))
}
