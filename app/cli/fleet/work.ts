// `haywire fleet work`: runs jobs from the queue on this machine, one at a time, until it is stopped.
import { hostname } from 'node:os'
import { resolve } from 'node:path'
import { Command } from 'commander'
import { exitCodes } from '../../exit.ts'
import { work } from '../../fleet/worker.ts'
import { runsDir } from '../../project.ts'
import { listenForInterrupts } from '../../run/interrupts.ts'
import { readTargetFile } from '../../targets/target-file.ts'
import { healRuns } from '../heal.ts'
import { withFleet } from './open.ts'
import { perform } from './perform.ts'
import { plainRunName, withPlainIds } from '../../../reports/plain-ids.ts'

const twins = 'twins'

export function workCommand(): Command {
  return new Command('work')
    .description('run jobs from the queue, one at a time, until Ctrl-C; start several workers to run jobs in parallel')
    .argument(
      '[target...]',
      `target files of the labs that this machine can reach; add \`${twins}\` to also run jobs on twins`,
      [twins],
    )
    .option('--out <dir>', 'output folder, with a subfolder for each batch (default: runs)')
    .action(async (targets: string[], { out = runsDir() }: { out?: string }) => {
      const say = (text: string): void => void process.stderr.write(`${text}\n`)
      const files = new Map(
        targets.filter(target => target !== twins).map(file => [readTargetFile(file).name, resolve(file)]),
      )
      const places = [...(targets.includes(twins) ? [undefined] : []), ...files.keys()]
      const interrupts = listenForInterrupts(say)
      const { interrupted: signal, abandoned } = interrupts
      try {
        // Heal anything that a previous worker left on this machine.
        const { left } = await healRuns(undefined, say)
        for (const text of left) say(`NOT HEALED: ${text}`)
        await withFleet({ worker: `${hostname()}-${process.pid}` }, async fleet => {
          say(`waiting for jobs for ${places.map(place => place ?? twins).join(', ')}`)
          await work({
            fleet,
            places,
            signal,
            say,
            async perform(taken, until) {
              say(`${plainRunName(taken.job.name)} started`)
              const performed = await perform(taken, { files, out: resolve(out), signal: until, abandoned })
              say(
                `${plainRunName(taken.job.name)}: exit code ${performed.exitCode}` +
                  (performed.why ? `, ${withPlainIds(performed.why)}` : ''),
              )
              return performed
            },
          })
        })
      } finally {
        interrupts.stop()
      }
      process.exitCode = exitCodes.interrupted
    })
}
