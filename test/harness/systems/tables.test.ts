// A product's table has an entry for every page, console element and API resource that its code can read.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

interface Readers {
  product: string
  /** where readers are defined or used, in the product's folder */
  files: string
  /** captures the name of a reader */
  pattern: RegExp
  /** readers that the table reaches through another one */
  through?: Record<string, string>
  /** what the pattern finds but the table cannot read, by the reason */
  leftOut?: Record<string, string[]>
}

const method = /^ {2}(?:async )?(?!constructor|if|for)(\w+)(?:<\w+>)?\(/gm
const exported = /^export (?:async )?function\*? (\w+)/gm

const readers: Readers[] = [
  {
    product: 'ssm',
    files: 'access/pages/*.ts',
    pattern: /^export function (\w+)\([^)]*: Seen\b/gm,
    through: {
      readAccounts: 'accountList',
      readHaPage: 'haPage',
      readInstances: 'contentsOf',
      readLicences: 'contentsOf',
      readTabs: 'contentsOf',
      readNetworkPage: 'network',
      readWorkspace: 'workspace',
      isWorkspace: 'workspace',
    },
  },
  {
    product: 'ssm',
    files: 'access/{console,rest}.ts',
    pattern: method,
    through: { asUser: 'SsmAccounts' },
    leftOut: {
      'it shows no state': ['enter', 'enterCutOff', 'completions', 'login'],
    },
  },
  {
    product: 'zstack',
    files: '**/*.ts',
    pattern: /\b(?:read(?:All)?<.*>|list)\(\s*['`]\/([\w-]+)/g,
    through: { hosts: 'hostsIn', 'vm-instances': 'platformOf' },
  },
  {
    product: 'zstack',
    files: 'access/{web-work,printed-status}.ts',
    pattern: exported,
    through: { printedStatus: 'statusOrigin' },
    leftOut: { 'it changes the cluster': ['changeHosts', 'startVm', 'setHaSwitch'] },
  },
  { product: 'zstack', files: 'access/gui.ts', pattern: method, leftOut: { 'it shows no state': ['visit', 'close'] } },
  { product: 'expressway', files: '**/*.ts', pattern: /(?:'xStatus |\.status(?:OrNone)?\(\w+, ')(\w+)/g },
  {
    product: 'expressway',
    files: 'access/api.ts',
    pattern: exported,
    leftOut: { 'it shows no state': ['showsLogin'] },
  },
  {
    product: 'expressway',
    files: 'access/pages.ts',
    pattern: method,
    through: { clustering: 'clusteringLayout', clusteringFields: 'clusteringLayout' },
    leftOut: {
      'it works on a form': ['saveClustering', 'administer', 'download', 'starred', 'givesFile', 'offers', 'leavePage'],
    },
  },
]

test.each(readers)('$product: the readers in $files are in its table', ({ product, files, pattern, ...known }) => {
  const folder = join(import.meta.dirname, '../../../harness/systems', product)
  const text = (file: string): string => readFileSync(join(folder, file), 'utf8')
  const table = globSync(['readings.ts', 'readings/*.ts'], { cwd: folder })
    .map(text)
    .join('')
    .replaceAll(/^\s*(?:import |\/\/|\/?\*).*$/gm, '')
  const found = globSync(files, { cwd: folder }).flatMap(file =>
    Array.from(text(file).matchAll(pattern), ([, name = '']) => name),
  )
  const leftOut = Object.values(known.leftOut ?? {}).flat()
  const isInTable = (name: string): boolean => new RegExp(String.raw`\b${known.through?.[name] ?? name}\b`).test(table)
  expect(found).not.toEqual([])
  expect(found).toEqual(expect.arrayContaining([...leftOut, ...Object.keys(known.through ?? {})]))
  expect(found.filter(name => !leftOut.includes(name) && !isInTable(name))).toEqual([])
})
