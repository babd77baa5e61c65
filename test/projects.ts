// Sorts the test files into Vitest's projects by what they import, so that a new file needs no entry anywhere.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join, matchesGlob } from 'node:path'

export type Project = 'unit' | 'integration' | 'exhaustive' | 'model'

const root = dirname(import.meta.dirname)

/** Modules that start processes, open sockets, drive a browser or look for installed programs. */
const reachesOutside = [
  /^(?:node:(?:child_process|net|tls|dgram|https?)|zx(?:\/core)?|ssh2|playwright-core)$/,
  /\/(?:browser|test-programs|fake-kubectl)\.ts$/,
]

/** These go through every recording, release, scenario, defect or example. They take long, but only use the CPU. */
const exhaustive = [
  'test/{mutations,released,lint}/**',
  'test/harness/api/copied-scenarios.test.ts',
  'test/app/catalogue/defects.test.ts',
  'test/harness/checks/robustness.test.ts',
  'test/docs/{code,target-files}.test.ts',
  'test/harness/history/{reader,schema}.test.ts',
  'test/reports/{outputs-agree,trends/chance}.test.ts',
]

export function filesByProject(): Partial<Record<Project, string[]>> {
  return Object.groupBy(globSync('test/**/*.test.ts', { cwd: root }), projectOf)
}

export function projectOf(file: string): Project {
  // A simulation replaces the timers and sockets of its process, which other tests may still be using.
  if (file.startsWith('test/model/')) return 'model'
  if (exhaustive.some(pattern => matchesGlob(file, pattern))) return 'exhaustive'
  return importsOf(file).some(name => reachesOutside.some(pattern => pattern.test(name))) ? 'integration' : 'unit'
}

/** What the file and its helpers in test/ import, except for types. */
function importsOf(file: string, seen = new Set<string>()): string[] {
  if (seen.has(file) || !/^test\/.*\.ts$/.test(file) || !existsSync(join(root, file))) return []
  seen.add(file)
  const statements = readFileSync(join(root, file), 'utf8').matchAll(/^import (?!type )[^']*'([^']+)'/gm)
  return [...statements].flatMap(([, name = '']) => [name, ...importsOf(join(dirname(file), name), seen)])
}
