// Installs Kubernetes and CoreDNS from conda-forge into Haywire's state folder, once.
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stateDir } from '../../harness/host/state.ts'
import { installFromCondaForge } from '../conda-forge.ts'

const version = '1.34'
const packages = [...['server', 'node', 'client'].map(part => `kubernetes-${part}=${version}`), 'coredns']

export const programs = join(stateDir(), `kubernetes-${version}`)

/** Resolves with the reason if they cannot be installed. */
export async function providePrograms(): Promise<string | undefined> {
  const complete = join(programs, 'complete')
  if (existsSync(complete)) return undefined
  rmSync(programs, { recursive: true, force: true })
  const failure = await installFromCondaForge(`Kubernetes ${version} (0.7 GB)`, packages, { into: programs })
  if (failure !== undefined) return failure
  writeFileSync(complete, '')
  return undefined
}
