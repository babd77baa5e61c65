// Installs Kubernetes and CoreDNS from conda-forge into Haywire's state folder, once.
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findProgram } from '../../harness/host/programs.ts'
import { stateDir } from '../../harness/host/state.ts'
import { quiet } from '../stages.ts'

const version = '1.34'
const packages = [...['server', 'node', 'client'].map(part => `kubernetes-${part}=${version}`), 'coredns']

export const programs = join(stateDir(), `kubernetes-${version}`)

/** Resolves with the reason if they cannot be installed. */
export async function providePrograms(): Promise<string | undefined> {
  const complete = join(programs, 'complete')
  if (existsSync(complete)) return undefined
  if (!findProgram('micromamba'))
    return (
      'its programs come from conda-forge, but micromamba is not on the PATH. To install it, see ' +
      'https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html'
    )
  rmSync(programs, { recursive: true, force: true })
  const options = ['--yes', '--prefix', programs, '--override-channels', '--channel', 'conda-forge']
  const { ok } = await quiet(`Kubernetes ${version} (0.7 GB)`)`micromamba create ${options} ${packages}`
  if (!ok) return 'micromamba could not install its programs'
  writeFileSync(complete, '')
  return undefined
}
