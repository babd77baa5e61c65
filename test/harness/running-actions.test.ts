// An action starts in a sidecar, whose `sh` changes to the node's root directory.
import { execFile } from 'node:child_process'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { quote } from '../../harness/access.ts'
import { asAction, withActionTimeout } from '../../harness/running-actions.ts'

test.for(['lease', undefined])("with the lease %s, it uses no path of the sidecar's tools", async lease => {
  using sidecar = mkdtempDisposableSync(join(tmpdir(), 'haywire-sidecar-'))
  const { PATH = '' } = process.env
  const scripts = { sh: `PATH=${quote(PATH)} exec /bin/sh "$@"`, setsid: 'exit 127', timeout: 'exit 127' }
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(sidecar.path, name), `#!/bin/sh\n${script}`, { mode: 0o755 })
  const action = asAction(withActionTimeout('echo started', 60), lease)
  const env = { PATH: `${sidecar.path}:${PATH}` }
  expect((await promisify(execFile)('/bin/sh', ['-c', action], { env })).stdout).toBe('started\n')
})
