// Runs the docker command, so that the contract does not depend on the code that it tests.
import { $ } from 'zx/core'

/** Resolves with the lines that it prints. Ctrl-C does not reach it, so a cleanup always finishes. */
export async function docker(...words: string[]): Promise<string[]> {
  const run = $({ quiet: true, nothrow: true, detached: true, timeout: '2m' })
  const { ok, stdout, stdall, exitCode } = await run`docker ${words}`
  if (!ok) throw new Error(`docker ${words[0]} exited ${exitCode}: ${stdall.trim().slice(-1000)}`)
  return stdout.split('\n').filter(line => line !== '')
}
