// `haywire container`: runs another command of Haywire in a container, on any engine that the docker command reaches.
import { findPackageJSON } from 'node:module'
import { homedir } from 'node:os'
import { dirname } from 'node:path'
import { Command, Option } from 'commander'
import { saying } from '../../harness/engine/progress.ts'
import { openDocker, type DockerCommand } from './container/docker.ts'
import { healHint } from './container/heal-hint.ts'
import { inputsOf } from './container/inputs.ts'
import { runSession } from './container/session.ts'
import { collect } from './options.ts'

interface Options {
  env: string[]
  copy: string[]
  image?: string
  base?: string
  socket?: string
}

const say = (line: string): void => void process.stderr.write(`${line}\n`)

export function containerCommand(): Command {
  return new Command('container')
    .argument('<command...>', 'the command and its options; it runs in a copy of the current folder')
    .option(
      '--env <name>',
      'also pass this variable, besides those that the target file names (repeatable)',
      collect,
      [],
    )
    .option('--copy <path>', 'also copy this file or folder, such as ~/.ssh or node_modules (repeatable)', collect, [])
    .option('--image <name>', "use this image instead of building Haywire's Dockerfile")
    .addOption(new Option('--base <image>', 'build on this image instead of node:26-trixie-slim').conflicts('image'))
    .option('--socket <path>', "the engine's socket on its own host (default: /var/run/docker.sock)")
    .action(async (words: string[], options: Options) => {
      const inputs = inputsOf(words, options, { folder: process.cwd(), home: homedir(), environment: process.env })
      const docker = await openDocker(say)
      const image = options.image ?? (await buildImage(docker, options.base))
      const socket = options.socket ?? docker.socket ?? '/var/run/docker.sock'
      process.exitCode = await runSession({
        docker,
        image,
        socket,
        inputs,
        heal: healHint(inputs, { ...options }),
        say,
      })
    })
}

/** The engine's cache makes this quick unless Haywire has changed. Returns the image's id. */
async function buildImage(docker: DockerCommand, base: string | undefined): Promise<string> {
  const folder = dirname(findPackageJSON(import.meta.url) ?? '')
  const options = ['--quiet', '--network=host', '--tag=haywire/cli', ...(base ? [`--build-arg=BASE=${base}`] : [])]
  return saying("building Haywire's image", say, () => docker.run(['build', ...options, folder], { detached: false }))
}
