// In a pod without a sidecar, no process of a command is ever left to the container's main process.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { timeoutWithoutOrphans } from '../../../../harness/access/kubernetes/timeout-without-orphans.ts'
import { bounded } from '../../../../harness/bounded-command.ts'
import { withActionTimeout } from '../../../../harness/running-actions.ts'

/** Adopts orphans as PID 1 does, and counts them. */
const mainProcess = `import ctypes, os, subprocess, sys
ctypes.CDLL(None).prctl(36, 1, 0, 0, 0)
code, orphans = subprocess.call(['sh', '-c', sys.argv[1]]), 0
try:
    while os.wait(): orphans += 1
except ChildProcessError:
    print('exit', code, 'orphans', orphans)`

test.concurrent.for([
  ['ends in time', bounded('echo yes; exit 3', 60), 'yes\nexit 3'],
  ['hangs in a pipeline', bounded('said=$(echo select | sh -c "sleep 60; :" | cat)', 1), 'exit 124'],
  ['hangs in the background too', bounded(`sh -c 'trap "" TERM; sleep 60 | cat' & sleep 60`, 1), 'exit 124'],
  ['is an action that hangs', withActionTimeout('sleep 60 | cat', 1), 'exit 124'],
] as const)('a command that %s', async ([, script, printed]) => {
  const env = { ...process.env, HAYWIRE_TIMEOUT: timeoutWithoutOrphans }
  const { stdout } = await promisify(execFile)('python3', ['-c', mainProcess, script], { env })
  expect(stdout).toBe(`${printed} orphans 0\n`)
})
