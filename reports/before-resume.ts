// Keeps the files that resuming a suite rewrites, so that an acceptance report from before can still be verified.
import { copyFileSync, existsSync, mkdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { logFile } from './html/logs/log-file.ts'

const rewritten = ['conclusion.json', 'report.html', logFile, 'junit.xml', 'summary.md', 'metrics.prom']

/** `partDir` is the first part that the resumed run adds. */
export function keepBeforeResume(runDir: string, partDir: string): void {
  mkdirSync(join(partDir, 'before-resume'))
  for (const name of rewritten)
    if (existsSync(join(runDir, name))) copyFileSync(join(runDir, name), keptIn(partDir, name))
}

/**
 * The files of a run as they were when it had the `known` ones, each with the path that it has today. Undefined if the
 * run has not been resumed since.
 */
export function filesBeforeResume(files: string[], known: string[]): Map<string, string> | undefined {
  const next = known.reduce((last, path) => Math.max(last, partOf(path)), 0) + 1
  const added = files.filter(path => partOf(path) >= next && /^retakes\/\d+\/before-resume\//.test(path))
  if (added.length === 0) return undefined
  const first = Math.min(...added.map(partOf))
  const pairs = files
    .filter(path => partOf(path) < first)
    .map(path => [path, rewritten.includes(path) ? keptIn(`retakes/${first}`, path) : path] as const)
  return new Map(pairs.filter(([path, today]) => path === today || added.includes(today)))
}

/** The ending keeps CI servers from counting the copy. */
function keptIn(partDir: string, name: string): string {
  return join(partDir, 'before-resume', `${basename(name)}.old`)
}

function partOf(path: string): number {
  return Number(/^retakes\/(\d+)\//.exec(path)?.[1] ?? 0)
}
