// Tests the offline archive as an ordinary user on a bare Debian, whose only network leads to the SSM simulator. The
// simulator and the chroot need root. The results are kept in runs/archive.
import { existsSync } from 'node:fs'
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { Command } from 'commander'
import { $ } from 'zx/core'
import { apply } from '../app/cli/doctor/fix.ts'
import { debianArchives } from '../harness/engine/base.ts'
import { mmdebstrapObstacle } from '../harness/engine/mmdebstrap.ts'
import { buildArchive } from './archive/build.ts'
import { required, say, script, shown } from './stages.ts'

const options = new Command('node scripts/try-archive.ts')
  .option('--archive <file>', 'use this archive, and build none')
  .option('--release <name>', "the bare host's release of Debian", 'trixie')
  .option('--host <folder>', 'keep the bare host in this folder, or reuse it; its home folder is emptied')
  .option('--shell', "open the user's shell there, in place of the test")
  .parse()
  .opts<{ archive?: string; release: string; host?: string; shell?: boolean }>()

await script(async () => {
  await using work = await mkdtempDisposable(join(tmpdir(), 'haywire-site-'))
  const archive = resolve(options.archive ?? (await buildArchive(work.path)))
  const host = resolve(options.host ?? join(work.path, 'host'))
  if (!existsSync(join(host, 'etc/haywire-bare-host'))) await installBareHost(host)
  const visit = ['node', 'scripts/archive/trial/visit.ts', host, archive, options.shell ? 'shell' : 'test']
  const { ok } = await shown('at the site', { group: true })`test/stand-ins/lab run test/stand-ins/ssm/start ${visit}`
  return { code: ok ? 0 : 1 }
})

/** Only the essential packages and apt. mmdebstrap refuses a folder that is not empty. */
async function installBareHost(folder: string): Promise<void> {
  const packages = mmdebstrapObstacle()?.packages ?? []
  if (packages.length > 0) await apply({ packages }, say)
  const mirror = (await debianArchives()).filter(url => !url.includes('security')).slice(0, 1)
  // A mirror that is a snapshot needs the same setting as this machine's apt has.
  const validity = await $`apt-config dump Acquire::Check-Valid-Until`.lines()
  const settings = [
    '--variant=apt',
    '--dpkgopt=force-unsafe-io',
    ...validity.filter(Boolean).map(line => `--aptopt=${line}`),
    '--customize-hook=echo engineer:x:4242:100::/home/engineer:/bin/bash >> "$1/etc/passwd"',
    '--customize-hook=: > "$1/etc/resolv.conf"; : > "$1/etc/haywire-bare-host"',
  ]
  await required('a bare Debian')`unshare --mount mmdebstrap ${settings} ${options.release} ${folder} ${mirror}`
}
