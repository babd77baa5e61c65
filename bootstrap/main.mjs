// Runs the npm scripts from a fresh clone: installs the packages if needed, then runs scripts/NAME.ts under Node 26.
// This file itself needs no packages, and also works with an older Node.
import { runChild, endLike } from './child.mjs'
import { ensureHome, findNode, keepCompiledCode, lacksNode, packageRoot, skipShellRc } from './node.mjs'
import { readIfThere, whyStale } from './packages.mjs'

/** In ms. */
const signOfLifeEvery = 10_000

const [name, ...args] = process.argv.slice(2)
process.chdir(packageRoot)
ensureHome()
keepCompiledCode()
skipShellRc()
const stale = whyStale(readIfThere('package-lock.json'), readIfThere('node_modules/.package-lock.json'))
const failure = stale && (await install(stale))
const node = findNode()
if (failure) process.exitCode = failure
else if (node) endLike(await runChild(node, [`scripts/${name}.ts`, ...args]))
else {
  process.stderr.write(lacksNode)
  process.exitCode = 3
}

/**
 * Resolves with 0, or the exit code of the failure.
 * @param {string} why
 */
async function install(why) {
  process.stderr.write(`npm packages: ${why}; installing them into node_modules\n\n▸ npm ci\n`)
  const signs = setInterval(
    () => process.stderr.write(`  npm ci … ${Math.round(performance.now() / 1000)} s\n`),
    signOfLifeEvery,
  )
  // No dependency needs its install script. The scripts only compile faster ciphers, and complain without a compiler.
  const { code, signal } = await runChild('npm', [
    'ci',
    '--ignore-scripts',
    '--no-fund',
    '--no-audit',
    '--loglevel=error',
  ])
  clearInterval(signs)
  // For the list of times at the end.
  process.env.HAYWIRE_NPM_CI_MS = String(performance.now())
  process.stderr.write(`  npm ci: ${(performance.now() / 1000).toFixed(1)} s\n`)
  if (code === 0) return 0
  return signal === 'SIGINT' || code === 130 ? 130 : 3
}
