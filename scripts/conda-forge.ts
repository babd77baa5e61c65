// Installs programs that Debian lacks from conda-forge.
import { findProgram } from '../harness/host/programs.ts'
import { quiet } from './stages.ts'

/** `runAt` is the path that the folder will have in an image. Resolves with the reason if it fails. */
export async function installFromCondaForge(
  stage: string,
  packages: string[],
  { into, runAt }: { into: string; runAt?: string },
): Promise<string | undefined> {
  if (!findProgram('micromamba'))
    return (
      'its programs come from conda-forge, but micromamba is not on the PATH. To install it, see ' +
      'https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html'
    )
  const options = ['--yes', '--prefix', into, '--override-channels', '--channel', 'conda-forge']
  const relocation = runAt === undefined ? [] : ['--relocate-prefix', runAt]
  const { ok } = await quiet(stage)`micromamba create ${options} ${relocation} ${packages}`
  return ok ? undefined : 'micromamba could not install its programs'
}
