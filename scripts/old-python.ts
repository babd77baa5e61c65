// Unpacks Debian's Python 2.7 into a private folder, without installing it, to test code that runs on EL 7 nodes.
import { createHash } from 'node:crypto'
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, globSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { debianArchives } from '../harness/engine/base.ts'
import { findProgram } from '../harness/host/programs.ts'
import { stateDir } from '../harness/host/state.ts'

const folder = join(stateDir(), 'python-2.7')

/** Paths and SHA-256 sums of the packages in Debian 11, the last release with Python 2. */
const packages = {
  'p/python2.7/python2.7-minimal_2.7.18-8+deb11u1_amd64.deb':
    '44f0cdc1a343303d31c55fcb3a6402cfe326adf749ec30e375e6e0c0c5f7c1f7',
  'p/python2.7/libpython2.7-minimal_2.7.18-8+deb11u1_amd64.deb':
    '85833c92314011b89bbead6f9a5a7a360b5ee4f9b95e001225afead4ebf9f7d3',
  'p/python2.7/libpython2.7-stdlib_2.7.18-8+deb11u1_amd64.deb':
    '3e627d6d8992b853e000b8a4c09dda613fb767cdb711a2eac20ebc9f867b593c',
  'libf/libffi/libffi7_3.3-6_amd64.deb': '30ca89bfddae5fa6e0a2a044f22b6e50cd17c4bc6bc850c579819aeab7101f0f',
}

/** Finds an existing Python 2.7 that works. */
export function findOldPython(): string | undefined {
  const candidates = [
    join(folder, 'python2.7'),
    findProgram('python2.7'),
    ...globSync(join(homedir(), '.pyenv/versions/2.7.*/bin/python2.7')),
  ]
  return candidates.find(path => path !== undefined && spawnSync(path, ['-c', 'import ctypes, json']).status === 0)
}

async function unpack(): Promise<void> {
  const coming = `${folder}.${process.pid}`
  mkdirSync(coming, { recursive: true })
  try {
    for (const [path, sha256] of Object.entries(packages)) {
      const file = join(coming, basename(path))
      writeFileSync(file, await download(path, sha256))
      execFileSync('dpkg-deb', ['-x', file, coming])
      rmSync(file)
    }
    const program = `#!/bin/sh\nexport LD_LIBRARY_PATH=${folder}/usr/lib/x86_64-linux-gnu\nexec ${folder}/usr/bin/python2.7 "$@"\n`
    writeFileSync(join(coming, 'python2.7'), program, { mode: 0o755 })
    rmSync(folder, { recursive: true, force: true })
    renameSync(coming, folder)
  } finally {
    rmSync(coming, { recursive: true, force: true })
  }
}

async function download(path: string, sha256: string): Promise<Buffer> {
  for (const archive of await debianArchives()) {
    const answer = await fetch(`${archive.replace(/\/$/, '')}/pool/main/${path}`, {
      signal: AbortSignal.timeout(30_000),
    }).catch(() => undefined)
    if (!answer?.ok) continue
    const content = Buffer.from(await answer.arrayBuffer())
    if (createHash('sha256').update(content).digest('hex') === sha256) return content
  }
  throw new Error(
    `cannot download ${basename(path)} from this host's Debian mirrors; skipping the tests that need Python 2.7`,
  )
}

if (import.meta.main && !findOldPython()) {
  if (process.arch !== 'x64' || !existsSync('/usr/bin/dpkg-deb'))
    process.stdout.write('this is not Debian on x86-64; skipping the tests that need Python 2.7\n')
  else await unpack()
}
