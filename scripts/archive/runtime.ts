// Writes the archive's runtime/: Debian's programs with their own loader and C library, so that they run from any
// folder on any distribution.
import { globSync } from 'node:fs'
import { cp, mkdir, open, realpath, symlink } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { $ } from 'zx/core'
import { programs } from './contents.ts'

const loader = 'ld-linux-x86-64.so.2'
const browser = 'chromium-headless-shell'
const libraries = '{,usr/}lib/x86_64-linux-gnu'

/** Paths in Debian's tree. Chromium and NSS load the listed libraries at run time, so no program names them. */
const binaries = [
  ...Object.keys(programs).map(name => `{,usr/}bin/${name}`),
  `usr/lib/chromium/{${browser},libEGL.so,libGLESv2.so,libvk_swiftshader.so,libvulkan.so.1}`,
  `${libraries}/lib{softokn3,freeblpriv3,nssckbi}.so`,
]

/** Folder of runtime/ → paths in Debian's tree. */
const data = {
  lib: [`lib/x86_64-linux-gnu/${loader}`, 'usr/lib/chromium/{headless*.pak,*.dat,*.bin,*.json}'],
  'node-lib': [`${libraries}/libatomic.so.1`],
  fonts: ['usr/share/fonts/truetype/*/*.tt[fc]'],
  'fonts.d': ['usr/share/fontconfig/conf.avail/{10-hinting-slight,[3469][0-9]-*}.conf'],
}

/** `debian` is a tree of unpacked packages. Returns the files that were taken from it. */
export async function writeRuntime(debian: string, into: string): Promise<Set<string>> {
  const used = new Set<string>()
  const copy = async (files: string[], folder: string): Promise<void> => {
    for (const file of new Set(files)) {
      used.add(file)
      await cp(await realpath(file), join(into, folder, basename(file)))
    }
  }
  await cp(join(import.meta.dirname, 'runtime'), into, { recursive: true })
  const linked = filesIn(debian, binaries)
  const needed = await Promise.all(linked.map(file => librariesOf(file, debian)))
  await copy([...linked, ...needed.flat()], 'lib')
  for (const [folder, patterns] of Object.entries(data)) await copy(filesIn(debian, patterns), folder)
  await useLoaderInWorkingFolder(join(into, 'lib', browser))
  await mkdir(join(into, 'bin'))
  for (const name of [...Object.keys(programs), browser, 'node']) await symlink('../start', join(into, 'bin', name))
  return used
}

function filesIn(debian: string, patterns: string[]): string[] {
  return patterns.flatMap(pattern => {
    const found = globSync(pattern, { cwd: debian })
    if (found.length === 0) throw new Error(`Debian's packages no longer have ${pattern}`)
    return found.map(path => join(debian, path))
  })
}

async function librariesOf(file: string, debian: string): Promise<string[]> {
  const path = filesIn(debian, [`${libraries}{,/pulseaudio}`]).join(':')
  const listed = await $`${join(debian, 'lib/x86_64-linux-gnu', loader)} --library-path ${path} --list ${file}`.text()
  const found: string[] = listed.match(/(?<= => ).+(?= \(0x)/g) ?? []
  const foreign = found.find(library => !library.startsWith(debian))
  if (foreign) throw new Error(`${basename(file)} needs ${foreign}, which is in none of the downloaded packages`)
  return found
}

/**
 * Chromium starts its helpers as /proc/self/exe, so it cannot be an argument of the loader like the other programs. The
 * kernel resolves a relative path to the loader from the working folder, which runtime/start sets.
 */
async function useLoaderInWorkingFolder(program: string): Promise<void> {
  const usual = `/lib64/${loader}\0`
  await using file = await open(program, 'r+')
  const at = (await file.read()).buffer.indexOf(usual)
  if (at < 0) throw new Error(`the header of ${basename(program)} does not name the loader ${loader}`)
  await file.write(`./${loader}`.padEnd(usual.length, '\0'), at)
}
