// Describes every command with its arguments and flags, in the words of `--help`.
import type { Command } from 'commander'
import { capitalized, code, table } from './markdown.ts'

export function commandSections(parent: Command): string[] {
  const visible = parent.createHelp().visibleCommands(parent)
  return parent.commands
    .filter(command => visible.includes(command))
    .flatMap(command => [sectionOf(command), ...commandSections(command)])
}

function sectionOf(command: Command): string {
  const help = command.createHelp()
  const rows = [
    ...help.visibleArguments(command).map(argument => [code(argument.name()), help.argumentDescription(argument)]),
    ...command.options
      .filter(({ hidden }) => !hidden)
      .map(flag => [code(flag.flags), help.optionDescription(flag).replace(' (default: [])', '')]),
  ]
  return [
    `### ${fullName(command)}`,
    capitalized(command.description()).replace(/\.?$/, '.'),
    ...(command.registeredArguments.length > 0 ? [`\`\`\`text\n${help.commandUsage(command)}\n\`\`\``] : []),
    ...(rows.length > 0 ? [table(['Argument or flag', 'Meaning'], rows)] : []),
  ].join('\n\n')
}

function fullName(command: Command): string {
  return command.parent ? `${fullName(command.parent)} ${command.name()}` : command.name()
}
