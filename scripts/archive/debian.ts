// Downloads and unpacks packages of Debian 12, without root and without touching this machine's own packages.
import { existsSync, globSync } from 'node:fs'
import { cp, mkdir, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { $ } from 'zx/core'
import { packageSources } from '../../harness/engine/base.ts'
import { interrupted, required, say } from '../stages.ts'

interface Unpacked {
  root: string
  /** `files` are absolute paths below the root */
  packages: { name: string; version: string; files: string[] }[]
}

const defaultSources = [
  'deb http://deb.debian.org/debian bookworm main',
  'deb http://deb.debian.org/debian-security bookworm-security main',
]

/** Apt is told that these are installed. They only serve a desktop or package scripts, and bring LLVM and Mesa. */
const unneeded = ['x11-utils', 'xdg-utils', 'perl', 'adduser', 'passwd', 'debconf']
const installed = 'Status: install ok installed\nArchitecture: amd64\nMulti-Arch: allowed\nVersion: 99:0\n'

/** Unpacks the packages and their dependencies below `folder`. None of their scripts runs. */
export async function unpackDebian(names: string[], folder: string): Promise<Unpacked> {
  const state = join(folder, 'apt')
  const apt = ['apt-get', '--config-file', await configureApt(state)]
  await required("Debian's package lists")`${apt} update --error-on=any`
  await required("Debian's packages")`${apt} install --download-only --yes --no-install-recommends ${names}`
  say('\n▸ unpack the browser, fonts and programs')
  const unpacked: Unpacked = { root: join(folder, 'debian'), packages: [] }
  for (const file of globSync('archives/*.deb', { cwd: state }).sort()) {
    interrupted.throwIfAborted()
    const deb = join(state, file)
    const [name = '', version = ''] = decodeURIComponent(basename(file)).split('_')
    const files = await $`dpkg-deb --vextract ${deb} ${unpacked.root}`.lines()
    unpacked.packages.push({ name, version, files: files.map(path => join(unpacked.root, path)) })
  }
  return unpacked
}

/** Copies the licence of every package that has one of these files, and lists their versions. */
export async function copyLicences({ root, packages }: Unpacked, used: Set<string>, into: string): Promise<void> {
  const shipped = packages.filter(({ files }) => files.some(file => used.has(file)))
  const copy = (from: string, to: string): Promise<void> =>
    cp(join(root, 'usr/share', from), join(into, to), { recursive: true, dereference: true })
  await copy('common-licenses', 'common-licenses')
  for (const { name } of shipped) await copy(`doc/${name}/copyright`, `${name}.copyright`)
  await writeFile(join(into, 'packages.txt'), shipped.map(({ name, version }) => `${name} ${version}\n`).join(''))
}

/** This machine's mirrors and proxy settings apply, but not its installed packages, pins or hooks. */
async function configureApt(state: string): Promise<string> {
  for (const path of ['lists/partial', 'archives/partial', 'empty']) await mkdir(join(state, path), { recursive: true })
  const mirrors = await packageSources()
  const signed = `deb [arch=amd64 signed-by=${await debianKeys(state)}] `
  const sources = (mirrors.length > 0 ? mirrors : defaultSources).map(line => line.replace('deb ', signed))
  await writeFile(join(state, 'sources.list'), `${sources.join('\n')}\n`)
  await writeFile(join(state, 'status'), unneeded.map(name => `Package: ${name}\n${installed}\n`).join(''))
  const configuration = join(state, 'apt.conf')
  await writeFile(
    configuration,
    `Dir::State "${state}" { status "${state}/status"; lists "lists"; };
Dir::Cache "${state}" { archives "archives"; };
Dir::Etc { SourceList "${state}/sources.list"; SourceParts "${state}/empty"; };
Dir::Etc { Preferences "${state}/none"; PreferencesParts "${state}/empty"; };
Acquire::Languages "none";
#clear APT::Default-Release;
#clear APT::Update;
`,
  )
  return configuration
}

/** Ubuntu does not install Debian's keys, but has a package of them. */
async function debianKeys(state: string): Promise<string> {
  const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg'
  if (existsSync(keyring)) return keyring
  await required("Debian's keys")`env --chdir ${state} apt-get download debian-archive-keyring`
  await $({ cwd: state })`dpkg-deb --extract debian-archive-keyring_*.deb .`
  return join(state, keyring)
}
