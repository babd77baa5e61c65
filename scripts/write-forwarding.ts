// Writes the modules that `haywire/PATH` leads to in an installed package, one for each released path.
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { forwardingModule, releasedPaths } from '../app/catalogue/library-paths.ts'

/** `dist` holds the compiled harness/, and gets forwarding/ beside it. */
export async function writeForwarding(dist: string): Promise<void> {
  const library = join(dist, 'harness')
  for (const path of Object.keys(releasedPaths)) {
    const file = join(dist, 'forwarding', path)
    const specifierOf = (module: string): string => relative(dirname(file), join(library, `${module}.js`))
    await mkdir(dirname(file), { recursive: true })
    await writeFile(`${file}.js`, forwardingModule(path, { specifierOf, withTypes: false }))
    await writeFile(`${file}.d.ts`, forwardingModule(path, { specifierOf, withTypes: true }))
  }
}
