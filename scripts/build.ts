// Compiles the package into dist/, since Node runs no TypeScript below node_modules. npm runs it as `prepare`: for
// `npm pack`, for a dependency by the repository's URL, and after `npm ci` in a checkout. `npx haywire` in a
// checkout runs `prepare` too, on every call, but uses the source: package.json skips the build for it.
import { cp, rm, symlink } from 'node:fs/promises'
import { $ } from 'zx/core'
import { writeForwarding } from './write-forwarding.ts'

const folders = ['app', 'harness', 'scenarios', 'containers', 'clusters', 'presets', 'reports']

await rm('dist', { recursive: true, force: true })
await $`node_modules/.bin/tsc --project tsconfig.package.json`
// Everything else that the program loads by path: what runs on nodes, images, defects, styles.
for (const folder of folders)
  await cp(folder, `dist/${folder}`, { recursive: true, filter: path => !/\.ts$|__pycache__/.test(path) })
await writeForwarding('dist')

// npm links only the commands of dependencies, not the checkout's own.
const command = 'node_modules/.bin/haywire'
await rm(command, { force: true })
await symlink('../../bin/haywire.mjs', command)
