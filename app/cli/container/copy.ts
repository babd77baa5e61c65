// Copies files to and from containers through the engine, which may share no disk with this machine.
import { spawn } from 'node:child_process'
import { lstatSync, readlinkSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { Readable, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { pack, type Pack } from 'tar-stream'
import { messageOf } from '../../../harness/text/error-text.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { succeeded, type DockerCommand } from './docker.ts'

/** Relative to the project's copy. The guardian creates it after the files have arrived. */
export const startMark = '../.haywire-started'

/** The first of each pair is an absolute path in the container. */
interface Content {
  files: [path: string, source: string][]
  links: [path: string, target: string][]
}

/** The copies belong to root. */
export async function copyIn(docker: DockerCommand, container: string, content: Content): Promise<void> {
  if (content.files.length + content.links.length === 0) return
  const child = docker.spawn(['cp', '-', `${container}:/`])
  const archive = pack()
  // If the pipe breaks, docker or `fill` says why.
  pipeline(archive as unknown as Readable, child.stdin as Writable).catch(() => undefined)
  try {
    await Promise.all([succeeded(child, 'docker cp'), fill(archive, content)])
  } finally {
    child.kill()
  }
}

async function fill(archive: Pack, { files, links }: Content): Promise<void> {
  for (const [path, source] of files)
    try {
      const stat = lstatSync(source)
      const header = { name: path.slice(1), mode: stat.mode & 0o777, mtime: stat.mtime }
      if (stat.isDirectory()) archive.entry({ ...header, type: 'directory' })
      else if (stat.isSymbolicLink()) archive.entry({ ...header, type: 'symlink', linkname: readlinkSync(source) })
      else if (stat.isFile()) {
        // Read at once, because a log may grow after its size is in the header.
        const content = await readFile(source)
        await new Promise(resolve => archive.entry(header, content, resolve))
      }
    } catch (cause) {
      throw new ExitError(exitCodes.unfit, `cannot copy ${source} into the container: ${messageOf(cause)}`, { cause })
    }
  for (const [path, linkname] of links) archive.entry({ name: path.slice(1), type: 'symlink', linkname })
  archive.finalize()
}

/** The new and changed files of the project's copy. With the arguments `inProject`, `docker run` starts there. */
export async function changedFiles(docker: DockerCommand, inProject: string[]): Promise<string[]> {
  const found = await docker.run(['run', ...inProject, 'find', '.', '-cnewer', startMark, '-type', 'f,l', '-print0'])
  return found
    .split('\0')
    .slice(0, -1)
    .map(path => path.slice('./'.length))
}

/** Copies these files of the project's copy into the current folder. */
export async function copyOut(docker: DockerCommand, inProject: string[], paths: string[]): Promise<void> {
  if (paths.length === 0) return
  const from = docker.spawn(['run', '--interactive', ...inProject, 'tar', '--create', '--null', '--files-from=-'])
  from.stdin?.on('error', () => undefined).end(paths.map(path => `./${path}\0`).join(''))
  // With -o the files belong to this user, in the tar of GNU, macOS and BusyBox. Only the owner may read a run folder.
  const to = spawn('sh', ['-c', 'umask 077 && exec tar -xof -'], { detached: true })
  // tar may exit before it has read the padding at the end.
  to.stdin.on('error', () => undefined)
  to.once('close', () => from.stdout?.unpipe().resume())
  from.stdout?.pipe(to.stdin)
  await Promise.all([succeeded(from, 'docker run'), succeeded(to, 'tar')])
}
