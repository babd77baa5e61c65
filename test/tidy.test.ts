// The code base itself is tested: arrows between folders point one way, time limits are our own, and every file opens
// with what it is for.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { describe, expect, test } from 'vitest'
import { entryPoints } from '../app/catalogue/library-paths.ts'

const root = resolve(import.meta.dirname, '..')
const sources = globSync('{app,harness,scenarios,containers,reports}/**/*.ts', { cwd: root }).sort()

/** Every relative import of a file, as a path from the project's root. */
function importsOf(file: string): string[] {
  const text = readFileSync(join(root, file), 'utf8')
  return [...text.matchAll(/(?:from|import)\s*\(?\s*'(\.{1,2}\/[^']+)'/g)].map(([, path]) =>
    relative(root, resolve(root, dirname(file), path ?? '')),
  )
}

const imports = new Map(sources.map(file => [file, importsOf(file)]))

/** The file and all that it imports, directly or not, types included. */
function reachedFrom(file: string): Set<string> {
  const reached = new Set([file])
  for (const each of reached) for (const path of imports.get(each) ?? []) reached.add(path)
  return reached
}

function packagesOf(file: string): string[] {
  const text = readFileSync(join(root, file), 'utf8')
  return [...text.matchAll(/^(?:import|export)[^'\n]*from '([^.'][^']*)'/gm)].map(([, name]) => name ?? '')
}

/** The folder whose rules a file follows. */
function partOf(file: string): string {
  const [top, folder, rest] = file.split('/')
  if (top === 'app') return rest === undefined ? 'app' : `app/${folder}`
  if (top !== 'harness') return top ?? file
  if (file.startsWith('harness/target/schema/')) return 'harness/target/schema'
  const core = ['leases', 'time', 'host', 'endpoints', 'history', 'scenario', 'target', 'text', 'values', 'workload']
  return rest === undefined || core.includes(folder ?? '') ? 'harness core' : `harness/${folder}`
}

const library = [
  'harness core',
  'harness/access',
  'harness/engine',
  'harness/kubernetes',
  'harness/faults',
  'harness/probes',
  'harness/checks',
  'harness/target/schema',
  'harness/sources',
  'harness/systems',
  'harness/custom',
]
const underApp = ['app', ...library, 'reports', 'containers', 'scenarios']

/** What each part may import, besides itself. Only the program knows everything. */
const mayImport: Record<string, string[]> = {
  'harness core': [],
  'harness/access': ['harness core', 'harness/engine', 'harness/kubernetes'],
  'harness/kubernetes': ['harness core', 'harness/engine'],
  'harness/engine': ['harness core'],
  'harness/faults': ['harness core', 'harness/kubernetes'],
  'harness/probes': ['harness core', 'harness/access', 'harness/kubernetes'],
  'harness/checks': ['harness core'],
  'harness/target/schema': ['harness core', 'harness/access'],
  'harness/sources': ['harness core', 'harness/access', 'harness/checks', 'harness/kubernetes', 'harness/probes'],
  'harness/systems': [
    'harness/sources',
    'harness core',
    'harness/target/schema',
    'harness/access',
    'harness/checks',
    'harness/faults',
    'harness/kubernetes',
    'harness/probes',
  ],
  // The entry points still export the deprecated builders.
  'harness/api': ['harness/compat', ...library],
  'harness/compat': library,
  'app/compat': ['app/run', ...library],
  'harness/custom': ['harness core', 'harness/faults', 'harness/systems'],
  scenarios: [],
  containers: ['harness core', 'harness/engine', 'harness/sources', 'harness/systems'],
  reports: ['harness core'],
  app: ['harness core'],
  'app/input': ['app', 'harness core'],
  'app/catalogue': ['app/input', 'harness/compat', ...underApp],
  'app/import': ['app', 'app/input', 'app/catalogue', 'harness core', 'reports'],
  'app/fleet': underApp,
  'app/targets': ['app/input', 'app/catalogue', 'app/fleet', ...underApp],
  'app/scenario': ['app/catalogue', 'app/fleet', ...underApp],
  'app/run': ['app/scenario', 'app/targets', 'app/catalogue', 'app/fleet', ...underApp],
  'app/vitest': ['app/run', 'app/scenario', 'app/targets', 'app/catalogue', ...underApp],
  'app/explore': ['app/run', 'app/scenario', 'app/targets', 'app/catalogue', ...underApp],
  'app/cli': [
    'app/input',
    'app/import',
    'app/explore',
    'app/run',
    'app/scenario',
    'app/targets',
    'app/catalogue',
    'app/fleet',
    ...underApp,
  ],
}

const isHistorySchema = (file: string): boolean => file.startsWith('harness/history/schema/')
const isTargetKeys = (file: string): boolean => file.startsWith('harness/target/keys/')

describe('arrows', () => {
  test('every file imports only what its folder may know', () => {
    const wrong = sources.flatMap(file => {
      const own = partOf(file)
      return importsOf(file)
        .filter(path => partOf(path) !== own && !(mayImport[own] ?? []).includes(partOf(path)))
        .map(path => `${file} → ${path}`)
    })
    expect(wrong).toEqual([])
  })

  test('no import circle has more than five files, even through types', () => {
    const reached = new Map(sources.map(file => [file, reachedFrom(file)]))
    const large = [...reached]
      .map(([file, paths]) => [...paths].filter(path => reached.get(path)?.has(file)))
      .filter(circle => circle.length > 5)
    expect([...new Set(large.map(circle => circle.toSorted().join(', ')))]).toEqual([])
  })

  test('neither a system nor anything else below the registry of systems imports it', () => {
    const registry = 'harness/systems/index.ts'
    const below = reachedFrom(registry).union(new Set(sources.filter(file => /^harness\/systems\/.+\//.test(file))))
    expect(sources).toContain(registry)
    expect([...below].filter(file => imports.get(file)?.includes(registry))).toEqual([])
  })

  test('scenarios import only entry points and node, so that each can be copied by itself', () => {
    const imported = /(?:^import|^(?:import|export|\}).* from|\bimport\() ?'(.*?)'/gm
    const wrong = sources
      .filter(file => partOf(file) === 'scenarios')
      .flatMap(file =>
        [...readFileSync(join(root, file), 'utf8').matchAll(imported)]
          .filter(([, name = '']) => !Object.hasOwn(entryPoints, name) && !name.startsWith('node:'))
          .map(([, name]) => `${file} → ${name}`),
      )
    expect(wrong).toEqual([])
  })

  test('the core imports nothing but node and the formatter of messages, apart from the readers of values', () => {
    expect(
      sources
        .filter(file => partOf(file) === 'harness core' && !isHistorySchema(file) && !isTargetKeys(file))
        .filter(file => !file.startsWith('harness/values/'))
        .flatMap(file => packagesOf(file).filter(name => !name.startsWith('node:'))),
    ).toEqual(['intl-messageformat'])
  })

  test('only types are imported from the schemas of the history, so the core does not load zod', () => {
    const loading = sources
      .filter(file => !isHistorySchema(file))
      .filter(file =>
        [
          ...readFileSync(join(root, file), 'utf8').matchAll(/^(?:import|export) (?!type )[\w\s{},*]*'(\.[^']+)'/gm),
        ].some(([, path]) => isHistorySchema(join(dirname(file), path))),
      )
    expect(loading).toEqual([])
  })

  test('the core imports only types from the keys of a target', () => {
    const core = sources.filter(file => partOf(file) === 'harness core' && !isTargetKeys(file))
    expect(
      core.filter(file =>
        /^(?:import|export) (?!type )[\w\s{},*]*'[^']*\/keys\//m.test(readFileSync(join(root, file), 'utf8')),
      ),
    ).toEqual([])
  })

  test('only harness/engine talks to the container engine', () => {
    expect(
      sources.filter(
        file =>
          packagesOf(file).some(name => ['dockerode', 'testcontainers'].includes(name)) &&
          partOf(file) !== 'harness/engine',
      ),
    ).toEqual([])
  })
})

test('time limits are those of harness/time/deadline.ts: the ones of the platform may never end', () => {
  const page = 'harness/systems/ssm/access/page.ts' // runs in the browser
  expect(
    sources.filter(
      file =>
        file !== page &&
        /AbortSignal\.(any|timeout)\(/.test(readFileSync(join(root, file), 'utf8').replaceAll(/^\s*(\/\/|\*).*/gm, '')),
    ),
  ).toEqual([])
})

test('every import leads to a file', () => {
  expect(
    sources.flatMap(file =>
      importsOf(file)
        .filter(path => !existsSync(join(root, path)))
        .map(path => `${file} → ${path}`),
    ),
  ).toEqual([])
})

test('every file opens with what it is for', () => {
  expect(sources.filter(file => !/^(#![^\n]*\n)?\/[/*]/.test(readFileSync(join(root, file), 'utf8')))).toEqual([])
})

/** Words of one product or another. */
const productWords =
  /(?<![a-z])(?:ssm|postgres|psql|pacemaker|corosync|cib|vip|heartbeat|zstack|expressway|mnesia|consul)(?![a-z])/i

/** Files outside the products' own folders that may name one, with why. */
const mayNameProducts: Record<string, string> = {
  'containers/index.ts': 'lists the twins',
  'app/cli/parse.ts': 'lists the parsers',
  'app/fleet/database.ts': "the fleet's own database is one",
  'harness/kubernetes/operators.ts': 'lists the operators, by their labels',
  'harness/probes/collector-logs.ts': 'the title of the process that takes a log away from the output',
  'harness/host/systemd-units.ts': 'lists the cluster managers, by their drop-ins',
  'harness/systems/index.ts': 'lists the systems',
  'harness/target/system-name.ts': 'lists their names',
  'harness/history/stored-ids.ts': 'lists ids of their scenarios',
  'harness/systems/checks.ts': 'lists the checks',
  'app/catalogue/library-paths.ts': 'lists the entry points',
  'harness/target/needs.ts': 'lists the needs, as one union type',
  'harness/history/schema/product-samples.ts': 'describes their stored samples',
  'harness/history/schema/role-samples.ts': 'describes their stored flight records',
  'harness/history/schema/run.ts': 'a released field of a history: vip',
  'harness/checks/primary/vip-announcement.ts': 'a released id of a check: vip-announced-after-takeover',
}

test('no product is named outside its own folders', () => {
  const general = globSync('{app,harness,containers,reports}/**/*.{ts,js,py}', { cwd: root }).filter(
    file => !/^(?:(?:harness\/systems|containers)\/(?!contract|shared)[^/]+|harness\/(?:api|compat))\//.test(file),
  )
  const named = general.filter(file => {
    const code = readFileSync(join(root, file), 'utf8').replaceAll(/^\s*(?:\/\/|\*|\/\*|#).*/gm, '')
    return productWords.test(code)
  })
  expect(named.toSorted()).toEqual(Object.keys(mayNameProducts).toSorted())
})
