// `haywire target`: creates, checks and shows the target file of an existing cluster.
import { Command } from 'commander'
import { checkCommand } from './target/check.ts'
import { newCommand } from './target/new.ts'
import { showCommand } from './target/show.ts'
import { examples } from './help.ts'

export function targetCommand(): Command {
  return new Command('target')
    .addHelpText('after', examples('target new', 'target check my-cluster.yaml'))
    .addCommand(newCommand())
    .addCommand(checkCommand())
    .addCommand(showCommand())
}
