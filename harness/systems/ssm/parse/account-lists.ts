// Parses virtual accounts and their descriptions from a REST list or a database dump.
import type { StoredRecord } from '../../../workload/workload.ts'

export interface AccountList {
  records: StoredRecord[]
  /** The number of accounts on all pages, if the response gives it. */
  total: number
}

/** The list's format is not public, so every object in it that has a name counts as an account. */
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
 * A dump has one row per line, with tab-separated values. The schema is not public, so a name may occur in several
 * rows. Its description is the value in those rows that matches `written`, or else the longest one.
 */
export function accountsInDump(dump: string, prefix: string, written: ReadonlyMap<string, string>): StoredRecord[] {
  const beside = new Map<string, string[]>()
  for (const row of dump.split('\n')) {
    // COPY doubles backslashes. It also escapes control characters, but no description contains any.
    const values = row.split('\t').map(value => value.replaceAll('\\\\', '\\'))
    for (const name of values.filter(value => value.startsWith(prefix)))
      beside.set(name, [...(beside.get(name) ?? []), ...values.filter(value => value !== name)])
  }
  return [...beside].map(([name, values]) => ({
    name,
    content: values.find(value => value === written.get(name)) ?? values.sort((a, b) => b.length - a.length)[0] ?? '',
  }))
}
