// Builds an image with the docker command if the engine's API refuses, as the classic builder is due to be removed
// (docker/cli, deprecated.md).
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { findProgram } from '../host/programs.ts'

export interface Building {
  socket: string
  tag: string
  folder: string
  args: Record<string, string>
  labels: Record<string, string>
}

/** How many lines of output an error shows. */
const lastLines = 20

export function dockerBuild({ socket, tag, folder, args, labels }: Building): [program: 'docker', ...words: string[]] {
  const options = [
    ...Object.entries(args).flatMap(([name, value]) => ['--build-arg', `${name}=${value}`]),
    ...Object.entries(labels).flatMap(([name, value]) => ['--label', `${name}=${value}`]),
  ]
  return ['docker', '--host', `unix://${socket}`, 'build', '--network', 'host', ...options, '--tag', tag, folder]
}

/** Returns false if docker is not installed. Rejects with the end of its output if the build fails. */
export async function buildByCommand(building: Building, say: (line: string) => void): Promise<boolean> {
  const program = findProgram('docker')
  if (!program) return false
  const [, ...words] = dockerBuild(building)
  const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'pipe'] })
  const said: string[] = []
  for (const stream of [child.stdout, child.stderr])
    createInterface(stream).on('line', line => {
      said.push(line)
      if (line.trim() !== '') say(line)
    })
  const [code] = (await once(child, 'close')) as [number | null]
  if (code !== 0) throw new Error(`docker build exited with ${code}: ${said.slice(-lastLines).join('\n').trim()}`)
  return true
}
