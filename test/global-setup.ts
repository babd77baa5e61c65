// Makes the processes that tests start cheap, however Vitest was started.
import { spawnSync } from 'node:child_process'
import { delimiter, dirname } from 'node:path'
import { keepCompiledCode, skipShellRc } from '../bootstrap/node.mjs'
import { findProgram } from '../harness/host/programs.ts'

export function setup(): void {
  keepCompiledCode()
  skipShellRc()
  skipPythonShim()
}

/** A version manager's `python3` is a script that takes several times as long to start as Python does. */
function skipPythonShim(): void {
  const shim = findProgram('python3')
  const real = shim && spawnSync(shim, ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).stdout.trim()
  if (!real || real === shim) return
  process.env.PATH = process.env.PATH?.split(delimiter)
    .flatMap(folder => (folder === dirname(shim) ? [dirname(real), folder] : folder))
    .join(delimiter)
}
