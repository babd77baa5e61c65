// Keeps the old names of commands and flags working, without showing them in `--help`.
import { Option, type Command } from 'commander'
import { commandAliases, flagAliases } from '../aliases.ts'

/** Replaces an old command name at the start of the arguments. `help OLD` becomes `CURRENT --help`. */
export function withCurrentCommand(args: readonly string[]): string[] {
  for (const [old, current] of Object.entries(commandAliases)) {
    const words = old.split(' ')
    const help = words.toSpliced(-1, 0, 'help')
    if (startsWith(args, words)) return [...current.split(' '), ...args.slice(words.length)]
    if (startsWith(args, help)) return [...current.split(' '), '--help']
  }
  return [...args]
}

/** Adds a hidden option for each old name of the command's options, which passes its value to the current one. */
export function acceptOldFlags(command: Command): void {
  for (const [old, current] of Object.entries(flagAliases)) {
    const option = command.options.find(({ long }) => long === current)
    if (!option) continue
    const alias = new Option(option.flags.replace(current, old)).hideHelp()
    // A commander Command is an EventEmitter, but its type declares only `on`.
    const emitter = command as Command & NodeJS.EventEmitter
    command
      .addOption(alias)
      .on(`option:${alias.name()}`, (value?: string) => emitter.emit(`option:${option.name()}`, value))
  }
}

/** Returns the name that every release understands. */
export function oldFlagName(flag: string): string {
  return Object.keys(flagAliases).find(old => flagAliases[old] === flag) ?? flag
}

function startsWith(args: readonly string[], words: string[]): boolean {
  return words.every((word, index) => args[index] === word)
}
