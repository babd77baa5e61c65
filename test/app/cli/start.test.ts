// The program loads only the command that is asked for, so that it starts quickly.
import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

const printLoaded = `
  import { registerHooks } from 'node:module'
  registerHooks({ load: (url, context, next) => (console.error(url), next(url, context)) })`

test.each([
  ['--help', ['commander']],
  ['--version', ['commander']],
])('haywire %s loads no package but %s', (flag, packages) => {
  const preload = `data:text/javascript,${encodeURIComponent(printLoaded)}`
  const { stderr } = spawnSync(process.execPath, ['--import', preload, 'app/cli/main.ts', flag], { encoding: 'utf8' })
  const loaded = [...stderr.matchAll(/node_modules\/([^/]+)/g)].map(([, name]) => name)
  expect([...new Set(loaded)]).toEqual(packages)
  expect(stderr).not.toContain('app/cli/run.ts')
})
