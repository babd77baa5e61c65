// Every planted defect still finds what it changes: the twin it was written for may have changed under it. What it
// breaks is for `haywire test-checks` to see.
import { execFileSync } from 'node:child_process'
import {
  cpSync,
  globSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { plantedDefects } from '../../../app/catalogue/defect.ts'
import { projectRoot } from '../../../app/project.ts'

/** What lies on nodes, of all twins together: no defect changes a file that two of them have. */
const parts = ['ssm/node', 'ssm/around', 'expressway/node', 'zstack/node']
/**
 * What a node has beside the files of its image by the time a defect is planted, and from which of those it is made.
 */
const made = {
  'etc/ssm/postgresql/postgresql.conf': 'usr/lib/ssm/postgresql.conf',
  'var/lib/pacemaker/cib/cib.xml': 'usr/lib/ssm/cib.xml',
  'etc/corosync/corosync.conf': 'usr/lib/ssm/boot',
}
/** Files of Debian's packages, and of the kernel, that defects change. */
const debian = [
  'usr/lib/ocf/resource.d/heartbeat/IPaddr2',
  'usr/lib/heartbeat/send_arp',
  'proc/sys/net/ipv4/conf/all/arp_ignore',
  'etc/ssm/postgresql/pg_hba.conf',
]
const conf = 'PEER_PUBLIC_IP=10.1.0.10\nPEER_HEARTBEAT_IP=10.2.0.5\nVIP=10.1.0.12\nGATEWAY=10.1.0.1\nVERSION=8-202006\n'
/**
 * The only commands that a script finds here: those that read and write files, and in place of those that act on what
 * runs, nothing.
 */
const tools = [
  'awk',
  'cat',
  'chmod',
  'cp',
  'grep',
  'head',
  'ln',
  'ls',
  'mkdir',
  'mv',
  'python3',
  'rm',
  'sed',
  'sha256sum',
  'tail',
  'touch',
  'tr',
]
const idle = ['chown', 'mount', 'systemctl']

/** With the paths of a machine's folders under that root, also where their slashes are escaped. */
function elsewhere(root: string, text: string): string {
  return text
    .replaceAll(/(?<![\w.\\])\/(?=(?:etc|home|opt|proc|root|run|sys|usr|var)\/)/g, `${root}/`)
    .replaceAll(
      /(?<![\w.])\\\/(?=(?:etc|home|opt|proc|root|run|sys|usr|var)\\\/)/g,
      `${root.replaceAll('/', String.raw`\/`)}\\/`,
    )
}

/** Where that command is; of python3 itself, as the one on the PATH may be a script that looks for it. */
function whereIs(tool: string): string {
  const find = tool === 'python3' ? 'exec python3 -c "import sys; print(sys.executable)"' : `command -v ${tool}`
  return execFileSync('/bin/sh', ['-c', find], { encoding: 'utf8' }).trim()
}

/** A node's files as they are before a defect is planted, written for a node whose root is that folder. */
function pristineNode(root: string): string {
  const node = mkdtempSync(join(tmpdir(), 'haywire-defect-'))
  for (const part of parts) cpSync(join(projectRoot, 'containers', part), node, { recursive: true })
  // What a script looks for may be a path as well.
  for (const path of globSync('**/*', { cwd: node, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name)))
    writeFileSync(path, elsewhere(root, readFileSync(path, 'utf8')))
  for (const [path, from] of Object.entries(made)) {
    mkdirSync(dirname(join(node, path)), { recursive: true })
    cpSync(join(node, from), join(node, path))
  }
  for (const path of debian) {
    mkdirSync(dirname(join(node, path)), { recursive: true })
    writeFileSync(join(node, path), '#!/bin/sh\n# a second line\n')
  }
  writeFileSync(join(node, 'etc/ssm/cluster.conf'), conf)
  for (const folder of ['only-these', 'root']) mkdirSync(join(node, folder), { recursive: true })
  for (const tool of tools) symlinkSync(whereIs(tool), join(node, 'only-these', tool))
  for (const command of idle) writeFileSync(join(node, 'only-these', command), '#!/bin/sh\n', { mode: 0o755 })
  return node
}

const root = mkdtempSync(join(tmpdir(), 'haywire-defect-'))
const pristine = pristineNode(root)
afterAll(() => {
  for (const folder of [root, pristine]) rmSync(folder, { recursive: true })
})

const pristineEntries = entriesOf(pristine)

/** Each path in the folder, with its mode and content. */
function entriesOf(folder: string): Map<string, string> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).map(entry => {
    const path = join(entry.parentPath, entry.name)
    return [
      path.slice(folder.length),
      `${lstatSync(path).mode} ${entry.isFile() ? readFileSync(path, 'latin1') : ''}`,
    ] as const
  })
  return new Map(entries)
}

/** Undoes only what the last script changed, which is much quicker than copying every file. */
function restore(): void {
  for (const [path, state] of entriesOf(root))
    if (pristineEntries.get(path) !== state) rmSync(root + path, { recursive: true, force: true })
  for (const path of pristineEntries.keys())
    if (!lstatSync(root + path, { throwIfNoEntry: false }))
      cpSync(pristine + path, root + path, { recursive: true, verbatimSymlinks: true })
}

/** One that speaks to the running database, or to the kernel, finds out there. */
const inFiles = ['ssm', 'expressway', 'zstack']
  .flatMap(plantedDefects)
  .filter(({ dir }) => !/local_sql |^ip /m.test(readFileSync(join(dir, 'apply.sh'), 'utf8')))

test.each(inFiles.map(({ name, dir }) => [name, dir]))('%s', (_, dir) => {
  restore()
  const script = elsewhere(root, readFileSync(join(dir, 'apply.sh'), 'utf8'))
  expect(() =>
    execFileSync('/bin/sh', [], {
      input: script,
      encoding: 'utf8',
      env: { PATH: join(root, 'only-these') },
      stdio: ['pipe', 'pipe', 'pipe'],
    }),
  ).not.toThrow()
})
