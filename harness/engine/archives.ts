// Packs files and build folders as tar archives, and computes the digest of a folder.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, readlinkSync, lstatSync } from 'node:fs'
import { join, relative } from 'node:path'
import { pack, type Pack } from 'tar-stream'

export interface InjectedFile {
  /** absolute, in the container */
  path: string
  content: string | Uint8Array
  mode: number
}

/** A tar archive to unpack at /. The files belong to root. */
export function archiveOfFiles(files: InjectedFile[]): NodeJS.ReadableStream {
  const archive = pack()
  for (const { path, content, mode } of files)
    archive.entry({ name: path.replace(/^\//, ''), mode, uid: 0, gid: 0 }, Buffer.from(content))
  archive.finalize()
  return archive as unknown as NodeJS.ReadableStream
}

/** A digest of the names, modes and contents of an image's files. It is the same on every machine. */
export function folderDigest(folder: string, ...more: string[]): string {
  const hash = createHash('sha256')
  for (const { path, mode, content } of filesBelow(folder))
    hash.update(`${path}\0${mode}\0${content.length}\0`).update(content)
  for (const text of more) hash.update(`\0${text}`)
  return hash.digest('hex').slice(0, 16)
}

interface FoundFile {
  path: string
  /** the target of a symbolic link */
  link: string | undefined
  mode: number
  content: Buffer
}

/** The files that go into the image: the Dockerfile and the folders that it copies. Other files do not count. */
function filesBelow(folder: string): FoundFile[] {
  const copied = [
    ...readFileSync(join(folder, 'Dockerfile'), 'utf8').matchAll(/^\s*(?:COPY|ADD) (?!--from=)(.*)$/gm),
  ].map(([, what = '']) => {
    const [, source] = /^(\S+\/) \/$/.exec(what) ?? []
    if (source === undefined)
      throw new Error(`${folder}/Dockerfile copies ${what}: only entire folders copied to / are supported`)
    return source
  })
  const inImage = (path: string): boolean => path === 'Dockerfile' || copied.some(source => path.startsWith(source))
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => !entry.isDirectory())
    .map(entry => relative(folder, join(entry.parentPath, entry.name)))
    .filter(path => inImage(path) && !path.includes('__pycache__'))
    .sort()
    .map(path => {
      const full = join(folder, path)
      const stat = lstatSync(full)
      const link = stat.isSymbolicLink() ? readlinkSync(full) : undefined
      // Git stores only the executable bit. The others depend on the umask, and must not change the digest.
      return {
        path,
        link,
        mode: stat.mode & 0o100 ? 0o755 : 0o644,
        content: link === undefined ? readFileSync(full) : Buffer.from(link),
      }
    })
}

export function archiveOf(folder: string): Pack {
  const archive = pack()
  for (const { path, link, mode, content } of filesBelow(folder)) {
    if (link === undefined) archive.entry({ name: path, mode, uid: 0, gid: 0 }, content)
    else archive.entry({ name: path, type: 'symlink', linkname: link, uid: 0, gid: 0 })
  }
  archive.finalize()
  return archive
}
