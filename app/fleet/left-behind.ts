// Packs what another machine needs to heal a crashed run: its journal and the files that the journal refers to.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { notReturned, openLeases, parseJournal, type JournalEntry } from '../../harness/leases/journal.ts'
import type { RunContext } from '../../harness/run-context.ts'

export interface LeftBehind {
  run: string
  host: string
  context: RunContext
  journal: string
  /** the cluster's configuration before the first fault */
  configuration?: string
}

/** Returns null if there is nothing to heal. */
export function packed(context: RunContext): LeftBehind | null {
  if (!existsSync(context.journalPath)) return null
  const journal = readFileSync(context.journalPath, 'utf8')
  const state = parseJournal(journal)
  const { configuration, processes, made, fenced } = state
  // Ignore local processes: they outlive the scenarios, and this machine's guardian stops them.
  const open =
    openLeases(state).length +
    notReturned(state).length +
    made.length +
    fenced.length +
    (state.boots?.length ?? 0) +
    processes.filter(({ node, ended }) => node && !ended).length
  if (open === 0 && configuration?.phase !== 'noted') return null
  return {
    run: context.run,
    host: hostname(),
    context,
    journal,
    ...(configuration && existsSync(configuration.path)
      ? { configuration: readFileSync(configuration.path, 'utf8') }
      : {}),
  }
}

/** Writes the run's files to the folder, and returns a context that points to them. */
export function unpacked({ host, context, journal, configuration }: LeftBehind, folder: string): RunContext {
  const path = join(folder, 'configuration.txt')
  const lines = journal
    .split('\n')
    .filter(line => line !== '')
    .flatMap(line => {
      const entry = entryIn(line)
      // Skip the other machine's local processes: their ids mean different processes here.
      if (entry?.type === 'process' && entry.phase === 'started' && entry.node === undefined && host !== hostname())
        return []
      return [entry?.type === 'configuration' ? JSON.stringify({ ...entry, path }) : line]
    })
  mkdirSync(join(folder, 'evidence'), { recursive: true })
  const journalPath = join(folder, 'journal.jsonl')
  writeFileSync(journalPath, lines.map(line => `${line}\n`).join(''))
  if (configuration !== undefined) writeFileSync(path, configuration)
  return {
    ...context,
    runDir: folder,
    journalPath,
    historyPath: join(folder, 'history.jsonl'),
    evidenceDir: join(folder, 'evidence'),
  }
}

/** Returns undefined for a truncated line, which the journal's reader reports. */
function entryIn(line: string): JournalEntry | undefined {
  try {
    return JSON.parse(line) as JournalEntry
  } catch {
    return undefined
  }
}
