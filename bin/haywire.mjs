#!/usr/bin/env node
// Starts the `haywire` command under Node 26, whichever Node version runs this file, and passes on its exit status.
import { existsSync } from 'node:fs'
import { endLike, runChild } from '../bootstrap/child.mjs'
import {
  ensureHome,
  findFile,
  findNode,
  keepCompiledCode,
  lacksNode,
  packageRoot,
  skipShellRc,
} from '../bootstrap/node.mjs'

// A checkout runs from source. An installed package has only compiled code.
const source = `${packageRoot}app/cli/main.ts`
const main = existsSync(source) ? source : `${packageRoot}dist/app/cli/main.js`
const node = findNode()
ensureHome()
keepCompiledCode()
skipShellRc()
if (!findFile('commander')) {
  process.stderr.write(`haywire: the npm packages are not installed. Run \`npm ci\` in ${packageRoot}\n`)
  process.exitCode = 3
} else if (!existsSync(main)) {
  process.stderr.write(
    'haywire: the package was installed without being built. Reinstall it with `npm install --ignore-scripts=false`.\n',
  )
  process.exitCode = 3
} else if (!node) {
  process.stderr.write(lacksNode)
  process.exitCode = 3
} else if (node === process.execPath) {
  // Make it look as if Node had been started with that file.
  process.argv[1] = main
  await import(main)
} else {
  endLike(await runChild(node, [main, ...process.argv.slice(2)]))
}
