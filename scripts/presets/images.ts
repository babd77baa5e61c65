// Builds the images of a case. The engine's cache makes a second build quick.
import { hash } from 'node:crypto'
import { globSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { BaseImage } from '../../harness/engine/base.ts'
import { installFromCondaForge } from '../conda-forge.ts'
import { quiet } from '../stages.ts'
import type { Case } from './cases.ts'
import { docker } from './docker.ts'

export function imageNamed(name: string): string {
  return `haywire/contract-${name}`
}

export async function buildImagesOf({ name, folder, conda, npm }: Case, base: BaseImage): Promise<void> {
  const from = conda.length > 0 ? await baseWith({ conda, npm }, base) : base.tag
  await build(imageNamed(name), { folder, from })
  for (const file of globSync('*.Dockerfile', { cwd: folder }))
    await build(imageNamed(basename(file, '.Dockerfile')), { folder, from, file })
}

async function baseWith({ conda: packages, npm }: Pick<Case, 'conda' | 'npm'>, base: BaseImage): Promise<string> {
  const tag = `${imageNamed('conda')}:${hash('sha256', [base.id, ...packages, ...npm].join(' ')).slice(0, 16)}`
  if ((await docker('images', '--quiet', tag)).length > 0) return tag
  using context = mkdtempDisposableSync(join(tmpdir(), 'haywire-conda-'))
  const place = { into: join(context.path, 'conda'), runAt: '/opt/conda' }
  const failure = await installFromCondaForge(packages.join(', '), packages, place)
  if (failure !== undefined) throw new Error(failure)
  for (const name of npm) {
    const { ok } = await quiet(name)`npm install --global --prefix ${place.into} --ignore-scripts ${name}`
    if (!ok) throw new Error(`${name} could not be installed`)
  }
  writeFileSync(join(context.path, 'Dockerfile'), `ARG BASE\nFROM $BASE\nCOPY conda ${place.runAt}\n`)
  await build(tag, { folder: context.path, from: base.tag })
  return tag
}

async function build(
  tag: string,
  { folder, from, file = 'Dockerfile' }: { folder: string; from: string; file?: string },
): Promise<void> {
  const options = ['--force-rm', '--network', 'host', '--build-arg', `BASE=${from}`, '--file', join(folder, file)]
  const { ok } = await quiet(tag)`docker build ${options} --tag ${tag} ${folder}`
  if (!ok) throw new Error(`${tag} could not be built`)
}
