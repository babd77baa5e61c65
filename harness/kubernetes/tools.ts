// The sidecar's tools as one file that unpacks itself in a pod, so that no image has to be pushed to a registry.
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { extract } from 'tar-stream'
import { folderDigest } from '../engine/archives.ts'
import { dockerAt } from '../engine/attached/docker.ts'
import { sidecarImageFolder } from '../engine/attached/sidecar.ts'
import { ensureBase } from '../engine/base.ts'
import { ensureImage, imageOf } from '../engine/images.ts'
import { openEngine } from '../engine/open.ts'
import { stateDir } from '../host/state.ts'
import type { PodTools } from '../target/target.ts'
import { kubectl, type KubectlAccess } from '../host/kubectl.ts'

export interface InPod {
  pod: string
  container: string
}

/** Enough for three pods at once over 3 Mbit/s. */
export const uploadLimitMs = 180_000

/** Needs a container engine only the first time. */
export async function ensureTools(say: (line: string) => void): Promise<PodTools> {
  const file = join(stateDir(), 'pod-tools', folderDigest(sidecarImageFolder, process.arch))
  if (!existsSync(file)) await pack(file, say)
  return { ...(JSON.parse(await readFile(`${file}.json`, 'utf8')) as Omit<PodTools, 'file'>), file }
}

/** Afterwards `FOLDER/bin` has the tools. Does nothing if the folder exists: another process is then uploading them. */
export async function uploadTools(
  access: KubectlAccess,
  { file, offset, machine }: PodTools,
  { folder, ...place }: InPod & { folder: string },
  signal?: AbortSignal,
): Promise<void> {
  const words = ['/bin/sh', '-c', unpack, 'haywire-upload', folder, String(offset + 1), machine]
  await kubectl(access, execWords(place, words), { input: await readFile(file), signal, timeoutMs: uploadLimitMs })
}

export function execWords({ pod, container }: InPod, words: readonly string[]): string[] {
  return ['exec', '--stdin', `--container=${container}`, `pod/${pod}`, '--', ...words]
}

const unpack = `machine=$(uname -m 2>/dev/null)
[ "\${machine:-$3}" = "$3" ] || { echo "the pod runs on $machine, but Haywire's tools are for $3" >&2; exit 1; }
umask 022
mkdir "$1" || { [ -d "$1" ]; exit; }
cd "$1" && cat > busybox && chmod +x busybox && ./busybox tail -c "+$2" busybox | ./busybox tar -xzo &&
  rm busybox && usr/bin/busybox sh usr/lib/haywire/relocate.sh "$1" || { rm -rf "$1"; exit 1; }`

async function pack(file: string, say: (line: string) => void): Promise<void> {
  const engine = await openEngine(say)
  const image = imageOf('sidecar', sidecarImageFolder, await ensureBase(engine, say))
  await ensureImage(engine, image, say)
  say('packing the tools for pods (once for this content)')
  const packer = await dockerAt(engine.socket).createContainer({
    Image: image.tag,
    Cmd: ['python3', '/usr/lib/haywire/pack.py'],
    Tty: true,
    Labels: { 'io.haywire': 'packer' },
    HostConfig: { NetworkMode: 'none' },
  })
  try {
    await packer.start()
    const { StatusCode } = (await packer.wait()) as { StatusCode: number }
    if (StatusCode !== 0)
      throw new Error(`the tools could not be packed: ${String(await packer.logs({ stdout: true, follow: false }))}`)
    await mkdir(dirname(file), { recursive: true })
    for (const ending of ['.json', '']) await store(await packer.getArchive({ path: `/tools${ending}` }), file + ending)
  } finally {
    await packer.remove({ force: true })
  }
}

/** Stores the only entry of a tar archive. Another run never sees half of it. */
async function store(archive: NodeJS.ReadableStream, file: string): Promise<void> {
  const entries = extract()
  entries.end(await buffer(archive))
  const partial = `${file}.${randomUUID()}`
  for await (const entry of entries) await writeFile(partial, entry as AsyncIterable<Buffer>)
  await rename(partial, file)
}
