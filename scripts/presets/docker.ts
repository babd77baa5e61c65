// Runs the docker command, so that the contract does not depend on the code that it tests.
import { dirname } from 'node:path'
import { $ } from 'zx/core'
import { quiet } from '../stages.ts'

/** Resolves with the lines that it prints. Ctrl-C does not reach it, so a cleanup always finishes. */
export async function docker(...words: string[]): Promise<string[]> {
  const run = $({ quiet: true, nothrow: true, detached: true, timeout: '2m' })
  const { ok, stdout, stdall, exitCode } = await run`docker ${words}`
  if (!ok) throw new Error(`docker ${words[0]} exited ${exitCode}: ${stdall.trim().slice(-1000)}`)
  return stdout.split('\n').filter(line => line !== '')
}

/** Resolves with undefined if the engine does not have the image. */
export async function idOf(image: string): Promise<string | undefined> {
  const { ok, stdout } = await $({ quiet: true, nothrow: true })`docker image inspect --format={{.Id}} ${image}`
  return ok ? stdout.trim() : undefined
}

/** The context is the folder of the Dockerfile. */
export async function build(
  tag: string,
  { file, args, stage }: { file: string; args: Record<string, string>; stage?: string },
): Promise<void> {
  const options = [
    ...Object.entries(args).map(([name, value]) => `--build-arg=${name}=${value}`),
    ...(stage === undefined ? [] : [`--target=${stage}`]),
    `--file=${file}`,
  ]
  const { ok } = await quiet(tag)`docker build --force-rm --network=host ${options} --tag ${tag} ${dirname(file)}`
  if (!ok) throw new Error(`${tag} could not be built`)
}
