// Provides the images of a case. The engine's cache makes a second build quick.
import { readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import type { BaseImage } from '../../harness/engine/base.ts'
import { quiet } from '../stages.ts'
import { baseFor } from './bases.ts'
import type { Case, Origin } from './cases.ts'
import { build, docker, idOf } from './docker.ts'

export interface Images {
  /** for the services of the compose file */
  server: string
  /** for the independent client, and for sending signals. It is always the case's own, and has a shell. */
  client: string
}

/** `named` replaces the case's own image on the servers. */
export function imagesOf(one: Case, named?: string): Images {
  const own = `haywire/contract-${one.name}:${one.version}`
  return { server: named ?? own, client: hasClientStage(one) ? `${own}-client` : own }
}

export async function provideImages(
  one: Case,
  { origin, images, base }: { origin: Origin; images: Images; base: BaseImage },
): Promise<void> {
  const own = imagesOf(one).server
  if (images.server !== own) await pullIfMissing(images.server)
  const file = dockerfileOf(one)
  const args = { ...origin.args, BASE: await baseFor(origin, base), BOOKWORM: base.tag }
  if (images.client !== own) await build(images.client, { file, args, stage: 'client' })
  if ([images.server, images.client].includes(own)) await build(own, { file, args })
}

/** The first line that the case's `printVersion` prints in this image, up to the version number. */
export async function versionIn(image: string, { printVersion: [program, ...words] }: Case): Promise<string> {
  const [line = ''] = await docker('run', '--rm', '--network=none', `--entrypoint=${program}`, image, ...words)
  const [version] = /^.*?\d\.\d\S*/.exec(line) ?? []
  if (version === undefined) throw new Error(`${program} printed no version in ${image}`)
  return version.replaceAll(/\s+/g, ' ')
}

/** A case that has the same image as another links to that one's Dockerfile. */
function dockerfileOf({ folder }: Case): string {
  return realpathSync(join(folder, 'Dockerfile'))
}

function hasClientStage(one: Case): boolean {
  return /^FROM \S+ AS client$/m.test(readFileSync(dockerfileOf(one), 'utf8'))
}

async function pullIfMissing(image: string): Promise<void> {
  if ((await idOf(image)) !== undefined) return
  const { ok } = await quiet(image)`docker pull ${image}`
  if (!ok) throw new Error(`the engine does not have ${image}, and could not pull it`)
}
