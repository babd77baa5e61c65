// The package, packed and installed in an empty folder, has every scenario, entry point and released path,
// and passes the README's Vitest example.
import { deepEqual } from 'node:assert/strict'
import { globSync } from 'node:fs'
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { $ } from 'zx/core'
import { entryPoints } from '../app/catalogue/library-paths.ts'
import { folderDigest } from '../harness/engine/archives.ts'
import { importsOfReleases } from '../test/released/exports.ts'
import { importFromPackage } from '../test/released/since.ts'

// What they say is shown only if they fail.
$.quiet = true
const folder = await mkdtemp(join(tmpdir(), 'haywire-package-'))
try {
  await $`npm pack --pack-destination ${folder}`
  const there = $({ cwd: folder })
  await there`npm install --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel=error ./*.tgz`
  const installed = [process.execPath, 'node_modules/haywire/bin/haywire.mjs']
  const [here, listed] = await Promise.all([
    $`${process.execPath} bin/haywire.mjs list --json`.json<{ scenarios: { id: string }[] }>(),
    there`${installed} list --json`.json<{ scenarios: { id: string }[] }>(),
  ])
  deepEqual(ids(listed), ids(here))
  // npm leaves out some files by their names, and images are known by the digest of theirs.
  const images = globSync('{containers/*,containers/*/machine,clusters/*}/Dockerfile').map(dirname)
  const dist = join(folder, 'node_modules/haywire/dist')
  deepEqual(
    images.map(image => folderDigest(join(dist, image))),
    images.map(image => folderDigest(image)),
  )

  // A shipped scenario, unchanged, and one that imports released paths.
  await cp('scenarios/ssm/power-loss-of-the-active.ts', join(folder, 'power-loss-of-the-active.ts'))
  await there`${installed} run ./power-loss-of-the-active.ts --plan`
  await there`tar -xzf ${resolve('test/released/ca32285/scenarios.tar.gz')}`
  importFromPackage(folder)
  await there`${installed} run ./scenarios/ssm/failover-and-failback.ts --plan`

  // Plain Node and TypeScript find every entry point and released path by the package's `exports`, with no hook.
  const entries = [...Object.keys(entryPoints), 'haywire/vitest'].map(name => `import '${name}'\n`)
  await writeFile(join(folder, 'values.mjs'), entries.join('') + importsOfReleases({ withTypes: false }))
  await there`${process.execPath} values.mjs`
  await writeFile(join(folder, 'types.mts'), importsOfReleases({ withTypes: true }))
  await cp('scenarios/any/primary-power-loss.ts', join(folder, 'scenario.mts'))
  const options = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext', '--target', 'esnext']
  const nodeTypes = ['--typeRoots', resolve('node_modules/@types'), '--types', 'node']
  await there`${resolve('node_modules/.bin/tsc')} ${options} ${nodeTypes} types.mts scenario.mts`

  // Last, so that the cluster does not compete with the steps above for CPU.
  await cp(join(folder, 'node_modules/haywire/examples/compose'), join(folder, 'compose'), { recursive: true })
  await there`${process.execPath} node_modules/vitest/vitest.mjs run compose/failover.test.ts`
} finally {
  await rm(folder, { recursive: true, force: true })
}

function ids({ scenarios }: { scenarios: { id: string }[] }): string[] {
  return scenarios.map(({ id }) => id)
}
