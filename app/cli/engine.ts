// `haywire engine`: starts, shows and stops the container engine that twins run in.
import { rmSync } from 'node:fs'
import { Command } from 'commander'
import { labels } from '../../harness/engine/engine.ts'
import { findEngine, openEngine, openOwnEngine, removeFrom } from '../../harness/engine/open.ts'
import { privateDir, privateSocket, runningDaemon, stopPrivate, wasKilled } from '../../harness/engine/private.ts'
import { closeJournals, runsOnLab } from '../targets/lab-runs.ts'
import { knownTwin, labDir, startable, twins } from '../targets/twins.ts'

const say = (line: string): void => void process.stderr.write(`${line}\n`)

export function engineCommand(): Command {
  return new Command('engine')
    .addCommand(
      new Command('start')
        .description('use a running container engine or start a private one, and build the twin images')
        .argument('[twin...]', `${startable.join(', ')}, or a cluster's folder (default: the twins)`)
        .action(async (names: string[]) => {
          const chosen = names.length === 0 ? Object.values(twins) : names.map(name => knownTwin(name))
          const engine = await openEngine(say)
          for (const twin of chosen) await twin.prepare(engine, say)
          process.stdout.write(`${sayWhich(engine.socket)}\nuse     export DOCKER_HOST=unix://${engine.socket}\n`)
        }),
    )
    .addCommand(
      new Command('status')
        .description('show which container engine Haywire would use')
        .option('--json', 'print the result as JSON')
        .action(status),
    )
    .addCommand(
      new Command('stop')
        .description("stop Haywire's private engine and all twins in it; other engines are not touched")
        .option('--purge', 'also delete its images')
        .action(stop),
    )
}

async function status({ json }: { json?: boolean }): Promise<void> {
  const engine = await findEngine()
  if (json)
    process.stdout.write(
      `${JSON.stringify({ socket: engine?.socket ?? null, own: engine?.socket === privateSocket() })}\n`,
    )
  else
    process.stdout.write(
      engine
        ? `${sayWhich(engine.socket)}\n`
        : 'no container engine is running; Haywire starts a private one when needed\n',
    )
}

async function stop({ purge = false }: { purge?: boolean }): Promise<void> {
  const done: string[] = []
  if (runningDaemon() || wasKilled()) {
    // Remove the twins first, or their network bridges would outlive the engine.
    const engine = await openOwnEngine(say)
    const labs = new Set((await engine.containers({})).flatMap(container => container.labels[labels.lab] ?? []))
    done.push(...(await removeFrom(engine, {}, { asked: true, say })).map(name => `removed ${name}`))
    for (const lab of labs) {
      await closeJournals(runsOnLab(lab), say)
      rmSync(labDir(lab), { recursive: true, force: true })
    }
  }
  done.push(...(await stopPrivate({ purge, say })))
  process.stdout.write(
    done.length > 0
      ? `${done.join('\n')}\n`
      : `the private engine is not running${purge ? ', and has no files left' : ''} (${privateDir()})\n`,
  )
}

function sayWhich(socket: string): string {
  return socket === privateSocket() ? `engine  private, in ${privateDir()}` : `engine  ${socket}`
}
