// `haywire fleet`: several machines take jobs from one queue and share real clusters.
import { Command } from 'commander'
import { addCommand } from './fleet/add.ts'
import { reserveCommand, releaseCommand } from './fleet/reserve.ts'
import { cancelCommand } from './fleet/cancel.ts'
import { statusCommand } from './fleet/status.ts'
import { workCommand } from './fleet/work.ts'
import { examples } from './help.ts'

export function fleetCommand(): Command {
  return new Command('fleet')
    .description(
      'Distribute runs over several machines through a job queue. ' +
        'Set HAYWIRE_FLEET to the URL of the PostgreSQL database that they share. ' +
        'A lab is a real cluster that the machines take turns on.',
    )
    .addHelpText(
      'after',
      examples('fleet add --target patroni --rerun 2', 'fleet work', 'fleet reserve lab-a --for 2h'),
    )
    .addCommand(workCommand())
    .addCommand(addCommand())
    .addCommand(statusCommand())
    .addCommand(cancelCommand())
    .addCommand(reserveCommand())
    .addCommand(releaseCommand())
}
