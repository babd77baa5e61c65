// Provides the base image of every twin: Debian 12, pulled from a registry or else built from Debian's packages.
import { spawn, type ChildProcess } from 'node:child_process'
import { execFile } from 'node:child_process'
import { createReadStream, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { searchPath } from '../host/programs.ts'
import type { Engine } from './engine.ts'
import { mmdebstrapObstacle } from './mmdebstrap.ts'
import { saying } from './progress.ts'
import { EngineUnfit } from './unfit.ts'
import { installAdvice } from '../host/installation.ts'

export interface BaseImage {
  tag: string
  id: string
}

const suite = 'bookworm'
const built = `haywire/base:${suite}`
const pulled = `debian:${suite}-slim`
/** A reachable registry answers quickly. Without one, the DNS lookup may take a long time to fail. */
const registryLimitMs = 5_000

/** How to get the base image with neither a registry nor mmdebstrap. */
export const loadBaseAdvice =
  `on a machine with a registry: docker pull ${pulled} && docker save -o base.tar ${pulled}; ` +
  'then here: docker load -i base.tar'

export async function ensureBase(engine: Engine, say: (line: string) => void): Promise<BaseImage> {
  const there = await findBase(engine)
  if (there) return there
  let why = `no registry offers ${pulled}`
  if ((await engine.registryOffers(pulled, registryLimitMs)) !== false) {
    say(`pulling the base image ${pulled}`)
    try {
      await saying('pulling the base image', say, () => engine.pull(pulled))
      return { tag: pulled, id: await engine.imageId(pulled) }
    } catch (error) {
      why = `${pulled} could not be pulled (${(error as Error).message.split('\n')[0]?.trim()})`
    }
  }
  await buildBase(engine, why, say)
  return { tag: built, id: await engine.imageId(built) }
}

/** The base image, if the engine already has it. */
export async function findBase(engine: Engine): Promise<BaseImage | undefined> {
  for (const tag of [built, pulled]) if (await engine.hasImage(tag)) return { tag, id: await engine.imageId(tag) }
  return undefined
}

/** Where the base image can come from. `pull` means that only a pull can tell whether a registry has it. */
export async function baseSource(
  engine: Engine | undefined,
): Promise<'there' | 'registry' | 'packages' | 'pull' | undefined> {
  if (engine && (await findBase(engine))) return 'there'
  if (!mmdebstrapObstacle()) return 'packages'
  if (!engine) return undefined
  const offered = await engine.registryOffers(pulled, registryLimitMs)
  return offered === undefined ? 'pull' : offered ? 'registry' : undefined
}

async function buildBase(engine: Engine, why: string, say: (line: string) => void): Promise<void> {
  const obstacle = mmdebstrapObstacle()
  if (obstacle)
    throw new EngineUnfit(
      `${why}, and mmdebstrap, which builds it from Debian's packages, ${obstacle.reason}. ` + installAdvice(),
    )
  say(`building the base image ${built} from Debian's packages: ${why}`)
  const folder = mkdtempSync(join(tmpdir(), 'haywire-base-'))
  const tar = join(folder, 'base.tar')
  try {
    const child = spawn(
      'mmdebstrap',
      ['--variant=minbase', '--include=ca-certificates', suite, tar, ...(await packageSources())],
      { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, PATH: searchPath() } },
    )
    await saying('unpacking packages', say, () => succeeded(child, 'mmdebstrap'))
    await saying('importing the base image', say, () => engine.importImage(built, createReadStream(tar), say))
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** This host's Debian mirrors as sources.list lines for the suite. If there are none, mmdebstrap uses its default. */
export async function packageSources(): Promise<string[]> {
  return sourcesFrom(await indexTargets())
}

/** The URLs of this host's Debian mirrors. */
export async function debianArchives(): Promise<string[]> {
  return [...new Set(debianRows(await indexTargets()).flatMap(([, address]) => address ?? []))]
}

/** Lines of `origin|URL|codename|component`; empty if apt is not installed. */
async function indexTargets(): Promise<string> {
  const format = '$(ORIGIN)|$(REPO_URI)|$(CODENAME)|$(COMPONENT)'
  const { stdout } = await promisify(execFile)('apt-get', [
    'indextargets',
    '--format',
    format,
    'Created-By: Packages',
  ]).catch(() => ({ stdout: '' }))
  return stdout
}

function debianRows(targets: string): string[][] {
  return targets
    .split('\n')
    .map(line => line.split('|'))
    .filter(([origin, , , component]) => origin === 'Debian' && component === 'main')
}

/** Converts apt's index targets to sources.list lines for the base image's suite. */
export function sourcesFrom(targets: string): string[] {
  const rows = debianRows(targets)
  const archive = rows.find(([, , codename]) => codename && /^[a-z]+$/.test(codename))?.[1]
  if (!archive) return []
  const security = rows.find(([, , codename]) => codename?.endsWith('-security'))?.[1]
  return [
    `deb ${archive} ${suite} main`,
    `deb ${archive} ${suite}-updates main`,
    ...(security ? [`deb ${security} ${suite}-security main`] : []),
  ]
}

async function succeeded(child: ChildProcess, what: string): Promise<void> {
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text: string) => {
      output = (output + text).slice(-4000)
    })
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject)
    child.once('close', resolve)
  })
  if (code !== 0) throw new EngineUnfit(`${what} exited with ${code}:\n${output.trim()}`)
}
