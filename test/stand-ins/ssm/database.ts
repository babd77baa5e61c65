// The database: each change is in a log on this server's disk before anything else happens to it.
import { randomUUID } from 'node:crypto'
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, readFileSync, renameSync, writeSync } from 'node:fs'
import { onDisk } from './disk.ts'

export type Row = Record<string, unknown>
export interface Change {
  table: string
  key: string
  row: Row | null // null deletes it
}
export interface Entry {
  lsn: number // the position behind this entry
  branch: string // differs after each promotion, so that two histories are never taken for one
  timeline: number
  changes: Change[]
}
export interface Base {
  lsn: number
  branch: string
  timeline: number
  rows: [string, [string, Row][]][]
}

const folder = onDisk('/var/lib/pgsql/data')
const file = `${folder}/log`

export class Database {
  lsn = 0x530c0e8
  timeline = 1
  branch = 'installed'
  replayed?: number // what PostgreSQL shows as replayed: nothing on a server that never was a standby since its start
  private readonly entries: Entry[] = []
  private tables = new Map<string, Map<string, Row>>()
  private log = -1

  constructor() {
    mkdirSync(folder, { recursive: true })
    if (existsSync(file)) this.recover()
    else this.restore(this.base())
  }

  rows(table: string): Row[] {
    return [...(this.tables.get(table)?.values() ?? [])]
  }

  row(table: string, key: string): Row | undefined {
    return this.tables.get(table)?.get(key)
  }

  write(changes: Change[]): Entry {
    const { timeline, branch } = this
    const entry = { lsn: this.lsn + JSON.stringify(changes).length, timeline, branch, changes }
    this.append(entry)
    return entry
  }

  append(entry: Entry): void {
    writeSync(this.log, `${JSON.stringify(entry)}\n`)
    fsyncSync(this.log)
    this.apply(entry)
  }

  /** What another server lacks, if what it has is a part of this history. */
  since(lsn: number, branch: string): Entry[] | undefined {
    if (lsn === this.lsn && branch === this.branch) return []
    const known = this.entries.findIndex(entry => entry.lsn === lsn && entry.branch === branch)
    return known < 0 ? undefined : this.entries.slice(known + 1)
  }

  /** A standby that becomes the master begins a history of its own. */
  promote(): void {
    this.timeline++
    this.branch = randomUUID()
    this.write([])
  }

  base(): Base {
    const rows = [...this.tables].map(([name, table]): [string, [string, Row][]] => [name, [...table]])
    return { lsn: this.lsn, timeline: this.timeline, branch: this.branch, rows }
  }

  clear(): void {
    this.restore({ lsn: 0, timeline: 0, branch: 'provisioned', rows: [] })
  }

  /** Replaces everything by another server's copy, at one stroke: a loss of power leaves the old or the new. */
  restore(base: Base): void {
    const copy = openSync(`${file}.new`, 'w')
    writeSync(copy, `${JSON.stringify(base)}\n`)
    fsyncSync(copy)
    closeSync(copy)
    renameSync(`${file}.new`, file)
    if (this.log >= 0) closeSync(this.log)
    this.log = openSync(file, 'a')
    this.load(base)
  }

  private recover(): void {
    const lines = readFileSync(file, 'utf8').split('\n')
    lines.pop() // what stands behind the last line's end was torn by a loss of power, and never acknowledged
    const [base, ...entries] = lines.map(line => JSON.parse(line) as unknown)
    this.load(base as Base)
    for (const entry of entries as Entry[]) this.apply(entry)
    this.restore(this.base())
  }

  private load({ lsn, timeline, branch, rows }: Base): void {
    Object.assign(this, { lsn, timeline, branch })
    this.tables = new Map(rows.map(([name, table]) => [name, new Map(table)]))
    this.entries.length = 0
  }

  private apply(entry: Entry): void {
    for (const { table, key, row } of entry.changes) {
      const rows = this.tables.get(table) ?? new Map<string, Row>()
      this.tables.set(table, rows)
      if (row) rows.set(key, row)
      else rows.delete(key)
    }
    this.lsn = entry.lsn
    this.timeline = entry.timeline
    this.branch = entry.branch
    this.entries.push(entry)
  }
}

export const position = (lsn: number): string => `0/${lsn.toString(16).toUpperCase()}`
