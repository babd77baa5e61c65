// Provides the image that a case's Dockerfile starts from: a Debian suite, with any further packages in /opt/conda.
import { hash } from 'node:crypto'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { $ } from 'zx/core'
import type { BaseImage } from '../../harness/engine/base.ts'
import { installFromCondaForge } from '../conda-forge.ts'
import { quiet } from '../stages.ts'
import type { Origin } from './cases.ts'
import { build, idOf } from './docker.ts'

export async function baseFor(origin: Origin, bookworm: BaseImage): Promise<string> {
  const debian = origin.debian === 'bookworm' ? bookworm.tag : await bootstrapped(origin.debian, bookworm)
  return origin.conda.length > 0 ? withPackages(origin, debian) : debian
}

async function bootstrapped(suite: string, bookworm: BaseImage): Promise<string> {
  const tag = `haywire/contract-debian:${suite}`
  if ((await idOf(tag)) !== undefined) return tag
  const setting = await $`apt-config shell value Acquire::Check-Valid-Until/b`.quiet().nothrow()
  const args = { BASE: bookworm.tag, SUITE: suite, CHECK_VALID_UNTIL: String(!setting.stdout.includes('false')) }
  await build(tag, { file: join(import.meta.dirname, 'debian.Dockerfile'), args })
  return tag
}

async function withPackages({ conda, npm }: Origin, debian: string): Promise<string> {
  const tag = `haywire/contract-conda:${hash('sha256', [await idOf(debian), ...conda, ...npm].join(' ')).slice(0, 16)}`
  if ((await idOf(tag)) !== undefined) return tag
  using context = mkdtempDisposableSync(join(tmpdir(), 'haywire-conda-'))
  const place = { into: join(context.path, 'conda'), runAt: '/opt/conda' }
  const failure = await installFromCondaForge(conda.join(', '), conda, place)
  if (failure !== undefined) throw new Error(failure)
  for (const name of npm) {
    const { ok } = await quiet(name)`npm install --global --prefix ${place.into} --ignore-scripts ${name}`
    if (!ok) throw new Error(`${name} could not be installed`)
  }
  const file = join(context.path, 'Dockerfile')
  writeFileSync(file, `ARG BASE\nFROM $BASE\nCOPY conda ${place.runAt}\n`)
  await build(tag, { file, args: { BASE: debian } })
  return tag
}
