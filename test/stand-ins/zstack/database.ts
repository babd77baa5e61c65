// The management server's database: tables of rows, on the VM's disk before a change is confirmed.
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, readFileSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'

export type Row = { uuid: string; [column: string]: unknown }
type Change = { table: string; row: Row } | { table: string; removed: string }

export class Database {
  /** Changes that are in no file yet; empty but for a planted fault. */
  private readonly unwritten: string[] = []
  private readonly tables = new Map<string, Map<string, Row>>()
  private readonly file: number
  private readonly lazy: boolean

  constructor(path: string, { lazy = false } = {}) {
    this.lazy = lazy
    mkdirSync(dirname(path), { recursive: true })
    if (existsSync(path))
      for (const line of readFileSync(path, 'utf8').split('\n')) if (line) this.apply(JSON.parse(line) as Change)
    this.file = openSync(path, 'a')
  }

  rows(table: string): Row[] {
    return [...(this.tables.get(table)?.values() ?? [])]
  }

  find(table: string, uuid: string): Row | undefined {
    return this.tables.get(table)?.get(uuid)
  }

  save(table: string, row: Row) {
    this.commit({ table, row })
    return row
  }

  change(table: string, uuid: string, columns: Record<string, unknown>) {
    return this.save(table, { ...this.find(table, uuid)!, ...columns, lastOpDate: Date.now() })
  }

  remove(table: string, uuid: string) {
    this.commit({ table, removed: uuid })
  }

  private commit(change: Change) {
    this.apply(change)
    this.unwritten.push(`${JSON.stringify(change)}\n`)
    // Each change has its own delay. A periodic flush could come just before the power loss, and then nothing is lost.
    if (this.lazy) setTimeout(() => this.write(1), 30_000)
    else this.write(1)
  }

  private write(count: number) {
    const lines = this.unwritten.splice(0, count)
    if (lines.length === 0) return
    writeSync(this.file, lines.join(''))
    fsyncSync(this.file)
  }

  private apply(change: Change) {
    if (!this.tables.has(change.table)) this.tables.set(change.table, new Map())
    const table = this.tables.get(change.table)!
    if ('row' in change) table.set(change.row.uuid, change.row)
    else table.delete(change.removed)
  }

  close() {
    this.write(Infinity)
    closeSync(this.file)
  }
}
